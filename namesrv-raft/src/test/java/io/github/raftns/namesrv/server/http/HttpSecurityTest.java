package io.github.raftns.namesrv.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.raftns.namesrv.node.config.AccessPolicyFile;
import io.github.raftns.namesrv.node.config.ConfigFault;
import io.github.raftns.namesrv.request.access.AccessControl;
import io.github.raftns.namesrv.request.access.AccessDecision;
import io.github.raftns.rpc.tls.ServerTls;
import io.github.raftns.rpc.tls.TlsMode;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class HttpSecurityTest {
    private static final String POLICY =
            "mode=enforce\nanonymous=none\nmembers.key=ops\nkey.ops.role=operator\nkey.ops.secret=secret-of-ops";

    /** Is only compared, and never dialled. */
    private static final String ELSEWHERE = "10.0.0.7";

    @Test
    void aPasswordCountsOnlyOverTlsOrLoopback() throws Exception {
        assertThat(check(ELSEWHERE, true).caller()).isEqualTo("key ops");
        assertThat(check("127.0.0.1", false).caller()).isEqualTo("key ops");
        assertThatThrownBy(() -> check(ELSEWHERE, false))
                .isInstanceOf(RequestFailed.class)
                .hasMessageContainingAll("an anonymous caller", "a password is accepted only over https");
    }

    private static AccessDecision check(String host, boolean encrypted) throws ConfigFault, UnknownHostException {
        AccessControl access = AccessControl.off();
        access.use(AccessPolicyFile.parse(Path.of("policy"), POLICY.getBytes(UTF_8)));
        String password = Base64.getEncoder().encodeToString("ops:secret-of-ops".getBytes(UTF_8));
        HttpHeaders headers = new DefaultHttpHeaders().add("Authorization", "Basic " + password);
        return new HttpSecurity(ServerTls.disabled(), TlsMode.PERMISSIVE, access, List::of)
                .check(
                        Route.get("/metrics", "metrics", request -> new CompletableFuture<>()),
                        headers,
                        new byte[0],
                        new HttpSecurity.Client(InetAddress.getByName(host), false, encrypted, List.of()));
    }
}
