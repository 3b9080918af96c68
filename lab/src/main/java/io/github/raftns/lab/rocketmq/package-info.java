/**
 * Runs unmodified ("stock") RocketMQ programs as child processes. {@code StockRelease} supplies the class path of a
 * release. {@code StockNameServer}, {@code StockBroker}, {@code StockController}, {@code StockProxy} and
 * {@code MqAdmin} run its servers and tools. {@code Producer}, {@code PushConsumer}, {@code RouteProbe} and the other
 * clients run small driver programs that {@code Drivers} compiles against that release.
 *
 * <p>The objects belong to the test thread; what a client prints is recorded by its child's reader thread.
 */
package io.github.raftns.lab.rocketmq;
