package io.github.raftns.cli.command.restart;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nothing here is dialled, and the names are resolved from a table. */
class HostTest {
    private static final Map<String, String> NAMES = Map.of(
            "mq-1.example", "192.0.2.1",
            "alias.example", "192.0.2.1",
            "mq-2.example", "192.0.2.2",
            "gateway.example", "198.51.100.1",
            "this-machine", "127.0.1.1");
    private static final Set<String> LOCAL = Set.of("127.0.0.1", "127.0.1.1", "192.0.2.2", "172.17.0.1");

    /** The port stands for the server. */
    private static final List<Host.Server> SERVERS = List.of(
            new Host.Server("MQ-1.example:1", "MQ-1.example:19876", ""),
            new Host.Server("192.0.2.1:2", "172.17.0.1:10912", "gateway.example:30911"),
            new Host.Server("mq-2.example:3", "", ""),
            new Host.Server("192.0.2.3:4", "172.17.0.1:10912", "gateway.example:30921"),
            new Host.Server("192.0.2.4:5", "203.0.113.4:10912", ""),
            new Host.Server("203.0.113.4:6", "", ""),
            new Host.Server("2001:db8:0:0:0:0:0:7:7", "", ""),
            new Host.Server("gone.example:8", "", ""));

    private static Host find(String... typed) {
        return new Host(List.of(typed), SERVERS, HostTest::resolve, LOCAL);
    }

    private static Set<String> resolve(String name) {
        try {
            return Set.of(InetAddress.ofLiteral(NAMES.getOrDefault(name, name)).getHostAddress());
        } catch (IllegalArgumentException unknown) {
            return Set.of();
        }
    }

    private static String portsOn(Host host) {
        return SERVERS.stream()
                .map(Host.Server::address)
                .filter(host::has)
                .map(address -> address.substring(address.length() - 1))
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource({
        "192.0.2.1, 12",
        "mq-1.example, 12",
        "' Mq-1.Example. ', 12",
        "alias.example, 12",
        "mq-1, 12",
        "192.0.2.1:10911, 12",
        "2001:DB8::7, 7",
        "[2001:db8::7]:10911, 7",
        "198.51.100.1, 124",
        "192.0.2.4, 56",
        "203.0.113.4, 56",
        "this-machine, 3",
        "127.0.0.1, 3"
    })
    void everySpellingOfAHostFindsAllItsServersAndNoOthers(String typed, String ports) {
        Host host = find(typed);

        assertThat(portsOn(host)).isEqualTo(ports);
        assertThat(host.unknownNames()).isEmpty();
    }

    @Test
    void eachNameWithoutAServerIsUnknownEvenBesideAKnownOne() {
        assertThat(find("192.0.2.1", "192.0.2.10", "mq", "192.0").unknownNames())
                .containsExactly("192.0.2.10", "mq", "192.0");
    }

    @Test
    void aServerWhoseNameDoesNotResolveCannotBePlaced() {
        Host host = find("192.0.2.1");

        assertThat(SERVERS.stream().map(Host.Server::address).filter(host::cannotPlace))
                .containsExactly("gone.example:8");
    }
}
