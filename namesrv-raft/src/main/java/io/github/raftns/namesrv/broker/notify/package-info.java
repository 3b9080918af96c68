/**
 * This package notifies the replicas of a broker group that its smallest broker id has changed
 * ({@code NOTIFY_MIN_BROKER_ID_CHANGE}, code 905), as a stock NameServer does. The request is off by default, oneway,
 * and may be lost.
 *
 * <p>On the apply thread, {@code BrokerNotifier} has {@code MinimumIdRule} find each {@code MinimumIdChange} and puts
 * it into a bounded queue. The notifier's own thread sends it through {@code NotifierConnections}. The package may
 * depend on {@code command}, {@code leadership}, {@code metrics}, {@code view}, {@code rpc.client},
 * {@code rpc.message}, {@code rpc.model} and {@code rpc.time}.
 */
package io.github.raftns.namesrv.broker.notify;
