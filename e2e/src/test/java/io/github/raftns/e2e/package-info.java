/**
 * Holds the long end-to-end tests, which run raftns nodes and stock RocketMQ brokers, clients, tools and NameServers as
 * separate processes. {@code mvn verify -Pe2e -Dgroups=NAME} runs one {@link io.github.raftns.testkit.Group}.
 *
 * <p>Each test opens a {@link io.github.raftns.lab.process.Lab}, which owns its directory, ports and child
 * processes. Class paths and compiled drivers are cached in {@code lab/target/cache}, and the logs of every run stay in
 * {@code target/lab}. Stock code never shares a class path with raftns.
 *
 * <p>The test thread owns everything, except that each child has a reader thread that owns its log file.
 */
package io.github.raftns.e2e;
