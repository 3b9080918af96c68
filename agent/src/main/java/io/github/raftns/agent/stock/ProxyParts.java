package io.github.raftns.agent.stock;

import static io.github.raftns.agent.stock.Reflection.call;
import static io.github.raftns.agent.stock.Reflection.get;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;

/** Finds the parts of RocketMQ's proxy, from the list of those that its main class starts. */
public final class ProxyParts {
    /** The proxy's main class. */
    public static final String STARTUP_CLASS = ClientLibrary.STOCK_PACKAGE + ".proxy.ProxyStartup";

    final ProxyMembers members;
    private final List<?> parts;

    /** @param loader the class loader that defined {@link #STARTUP_CLASS} */
    public ProxyParts(ClassLoader loader) throws UnsupportedClientException {
        try {
            ClientClasses classes = new ClientClasses(loader, ClientLibrary.STOCK_PACKAGE);
            ClientVersion version = ClientVersion.of(classes);
            if (!version.hasSupportedProxy()) {
                throw new UnsupportedClientException(
                        "RocketMQ proxy " + version + " is not supported; use a proxy from 5.1.4 on");
            }
            members = new ProxyMembers(classes);
        } catch (ReflectiveOperationException missing) {
            throw UnsupportedClientException.differs("proxy", missing);
        }
        parts = get(members.startAndShutdownList, get(members.proxyStartAndShutdown, null));
    }

    /** The other methods need this. Of all that they return, the proxy makes its client for lookups last. */
    public boolean hasStarted() {
        return partWith(members.serviceManager).isPresent() && !lookupClients().isEmpty();
    }

    boolean isShuttingDown() {
        return ((ExecutorService) valueOf(members.producerProcessorExecutor)).isShutdown();
    }

    boolean isInClusterMode() {
        return members.operationClientAPIFactory.getDeclaringClass().isInstance(services());
    }

    Object lookupClient() {
        return lookupClients().get(0);
    }

    /** There are none in local mode, where the proxy hands all messages to its own broker. */
    List<Object> messagingClients() {
        return isInClusterMode() ? clientsOf(members.messagingClientAPIFactory) : Collections.emptyList();
    }

    /** Returns nothing in local mode, or if it has not started yet, which it may do after {@link #hasStarted}. */
    Optional<Object> transactionClient() {
        return isInClusterMode()
                ? clientsOf(members.transactionClientAPIFactory).stream().findFirst()
                : Optional.empty();
    }

    /** Only for cluster mode. */
    Object transactionService() {
        return get(members.clusterTransactionService, services());
    }

    Object routeService() {
        return call(members.getTopicRouteService, services());
    }

    Object metadataService() {
        return call(members.getMetadataService, services());
    }

    Object sendMessageActivity() {
        return get(members.sendMessageActivity, valueOf(members.grpcMessagingActivity));
    }

    private List<Object> lookupClients() {
        return clientsOf(isInClusterMode() ? members.operationClientAPIFactory : members.mqClientAPIFactory);
    }

    /** Returns none until the factory has started all. */
    private List<Object> clientsOf(Field factory) {
        Object[] clients = get(members.clients, get(factory, services()));
        return clients == null || Arrays.asList(clients).contains(null)
                ? Collections.emptyList()
                : Arrays.asList(clients);
    }

    private Object services() {
        return valueOf(members.serviceManager);
    }

    private Object valueOf(Field field) {
        return get(field, partWith(field).orElseThrow(() -> new IllegalStateException("the proxy lacks " + field)));
    }

    private Optional<?> partWith(Field field) {
        return parts.stream().filter(field.getDeclaringClass()::isInstance).findAny();
    }
}
