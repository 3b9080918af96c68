/**
 * Provides the native Java client, which makes a raftns cluster look like one highly available NameServer.
 *
 * <p>Find the cluster, and ask it:
 *
 * <pre>{@code
 * NameServerClient client = NameServerClient.connect("ns-1:9876;ns-2:9876;ns-3:9876"); // share it, close it at the end
 *
 * Answer<Optional<Route>> answer = client.lookup("TopicTest");
 * answer.value();                          // the route: broker groups, queues, and the JSON that stock clients read
 * answer.stamp().index();                  // the log index at which it was read
 * answer.kept();                           // above zero if no node answered: the age of the cached route
 *
 * client.lookup(List.of("A", "B", "C"));   // many in one round trip
 * client.topics();
 * client.clusterInfo();
 * client.kv("ORDER_TOPIC_CONFIG", "TopicTest");
 * }</pre>
 *
 * <p>Say how fresh an answer must be, and how long it may take:
 *
 * <pre>{@code
 * client.with(Freshness.linearizable()).lookup("TopicTest");
 * client.within(Duration.ofMillis(200)).lookup("TopicTest");
 * }</pre>
 *
 * <p>Watch routes: first their current state, then every change, across node failures:
 *
 * <pre>{@code
 * RouteWatch watch = client.watch(List.of("TopicTest"), update -> update.routes().forEach(table::put)); // close it
 * }</pre>
 *
 * <p>Change something. It is done once, however often it had to be sent, and another client can wait for it:
 *
 * <pre>{@code
 * Stamp done = client.putKv("ORDER_TOPIC_CONFIG", "TopicTest", "broker-a:4");
 * other.with(Freshness.atLeast(done.index())).kv("ORDER_TOPIC_CONFIG", "TopicTest");
 * }</pre>
 *
 * <p>Keep a broker registered:
 *
 * <pre>{@code
 * BrokerRegistration registration = client.register(BrokerProfile.of(identity), topics, status -> {});
 * registration.update(allTopics);     // sends what has changed
 * registration.close();               // unregisters the broker
 * }</pre>
 *
 * <p>Serve stock clients in any language through a local proxy, which they use as their NameServer:
 *
 * <pre>{@code
 * NameServerProxy proxy = client.serveStockClients(new InetSocketAddress("127.0.0.1", 9876)); // ends with the client
 * }</pre>
 *
 * <p>Call without blocking:
 *
 * <pre>{@code
 * client.async().lookup("TopicTest").thenAccept(found -> ...);
 * }</pre>
 *
 * <p>When there is no answer, the exception says what happened:
 *
 * <pre>{@code
 * try {
 *     client.deleteTopic("TopicTest");
 * } catch (NameServerException failure) {
 *     failure.reason();               // why
 *     failure.mayHaveBeenApplied();   // false: certainly not done
 *     failure.attempts();             // who was asked, and what each said
 * }
 * }</pre>
 *
 * <p>Options, events and figures:
 *
 * <pre>{@code
 * NameServerClient.start(ClientOptions.of("dns:///nameserver:9876")
 *         .withTimeout(Duration.ofSeconds(1))
 *         .withListener(listener));
 * new ClientMeters(client::statistics).bindTo(registry);
 * client.cluster();                   // members, leader, how far each node is and its health
 * }</pre>
 *
 * <p>A request passes from {@code NameServerClient} through {@code NameServer} and {@code AsyncNameServer} to the
 * packages {@code route} and {@code call}. {@code ClientComponents} builds them all and owns the client's threads: one
 * event loop, one timer, and the virtual threads of {@code ApplicationExecutors} for the application's code. Any thread
 * may use a client. {@code docs/client.md} has whole programs, and {@code docs/design/client.md} the design.
 */
package io.github.raftns.client;
