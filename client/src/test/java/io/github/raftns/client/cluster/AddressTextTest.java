package io.github.raftns.client.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.client.leader.AddressSource;
import io.github.raftns.client.testing.AddressPage;
import io.github.raftns.client.testing.Waits;
import io.github.raftns.rpc.client.HostResolver;
import io.github.raftns.rpc.client.WebClient;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.testing.ManualTime;
import io.github.raftns.rpc.transport.EventLoops;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressTextTest {
    private final EventLoops loops = EventLoops.start("address-test", 1);
    private final ManualTime time = new ManualTime(); // never moved, so no timeout fires
    private final HostResolver resolver = new HostResolver(time, 4, this::lookUp);
    private final WebClient web = new WebClient(loops, time, resolver);
    private volatile InetAddress[] nodes = {};

    private InetAddress[] lookUp(String name) throws UnknownHostException {
        if (!name.equals("ns.example") || nodes.length == 0) {
            throw new UnknownHostException(name);
        }
        return nodes;
    }

    @AfterEach
    void close() {
        resolver.close();
        loops.close();
    }

    @Test
    void aListIsTakenAsItIsAndNothingIsLookedUp() throws Exception {
        assertThat(addresses("ns-1:9876; 10.0.0.2:9877,[::1]:9878;ns-1:9876;"))
                .containsExactly(new HostPort("ns-1", 9876), new HostPort("10.0.0.2", 9877), new HostPort("::1", 9878));
    }

    @Test
    void aNodeWithoutAPortHasTheStockPort() throws Exception {
        assertThat(addresses("ns-1 127.0.0.2, [::1];"))
                .containsExactly(
                        new HostPort("ns-1", 9876), new HostPort("127.0.0.2", 9876), new HostPort("::1", 9876));
        nodes = new InetAddress[] {InetAddress.getLoopbackAddress()};
        assertThat(addresses("dns:///ns.example")).map(HostPort::port).containsExactly(9876);
    }

    @Test
    void everyAddressOfADnsNameIsANode() throws Exception {
        AddressSource source = source("dns:///ns.example:9876");
        assertThatThrownBy(() -> get(source)).isInstanceOf(ExecutionException.class);
        nodes = new InetAddress[] {InetAddress.getByName("10.0.0.1"), InetAddress.getByName("10.0.0.2")};
        assertThat(get(source)).containsExactly(new HostPort("10.0.0.1", 9876), new HostPort("10.0.0.2", 9876));
        nodes = new InetAddress[] {InetAddress.getByName("10.0.0.3")};
        assertThat(get(source)).containsExactly(new HostPort("10.0.0.3", 9876));
    }

    @Test
    void theFirstLineOfAPageIsAListAndIsReadEachTime() throws Exception {
        try (AddressPage page = new AddressPage("ns-1:9876;ns-2:9876\nns-3:9876\n")) {
            AddressSource source = source(page.url());
            assertThat(get(source)).containsExactly(new HostPort("ns-1", 9876), new HostPort("ns-2", 9876));
            page.text = "ns-2:9876";
            assertThat(get(source)).containsExactly(new HostPort("ns-2", 9876));
            for (String useless : List.of("\n", "<html>", "ns-1")) {
                page.text = useless;
                assertThatThrownBy(() -> get(source)).isInstanceOf(ExecutionException.class);
            }
        }
        assertThatThrownBy(() -> get(source("http://ns.example/rocketmq/nsaddr")))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ; ",
                "ns-1 9876",
                "ns-1:x",
                "::1:9876",
                "dns://10.0.0.53/ns:9876",
                "dns:///",
                "https://ns/list",
                "http:///list",
                "zk://a:2181"
            })
    void anInvalidAddressIsRefusedAtOnce(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> source(text));
        assertThatIllegalArgumentException().isThrownBy(() -> AddressText.check(text));
    }

    private AddressSource source(String text) {
        return AddressText.source(text, resolver, web);
    }

    private List<HostPort> addresses(String text) throws Exception {
        return get(source(text));
    }

    private static List<HostPort> get(AddressSource source) throws Exception {
        return source.addresses().get(Waits.LIMIT_SECONDS, TimeUnit.SECONDS);
    }
}
