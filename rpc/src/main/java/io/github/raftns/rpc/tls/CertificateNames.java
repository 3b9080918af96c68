package io.github.raftns.rpc.tls;

import io.netty.util.NetUtil;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/** Reads the names in a certificate, and compares them with hosts. Stateless. */
final class CertificateNames {
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    private CertificateNames() {}

    /** Returns the DNS names and IP addresses among the subject alternative names, in lower case. */
    static List<String> hosts(X509Certificate certificate) {
        Collection<List<?>> names;
        try {
            names = certificate.getSubjectAlternativeNames();
        } catch (CertificateParsingException unreadable) {
            return List.of(); // names that cannot be read prove nothing
        }
        return Stream.ofNullable(names)
                .flatMap(Collection::stream)
                .filter(name -> name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
                .map(name -> name.get(1).toString().toLowerCase(Locale.ROOT))
                .toList();
    }

    /** Returns the subject's common names and then the {@link #hosts}, in lower case. */
    static List<String> all(X509Certificate certificate) {
        return Stream.concat(commonNames(certificate), hosts(certificate).stream())
                .distinct()
                .toList();
    }

    /** Returns whether a subject alternative name stands for the host. A leading {@code *} stands for one label. */
    static boolean covers(String name, String host) {
        byte[] address = NetUtil.createByteArrayFromIpAddressString(host);
        if (address != null) {
            return Arrays.equals(address, NetUtil.createByteArrayFromIpAddressString(name));
        }
        int firstDot = host.indexOf('.');
        return name.equalsIgnoreCase(host) || (firstDot > 0 && name.equalsIgnoreCase("*" + host.substring(firstDot)));
    }

    private static Stream<String> commonNames(X509Certificate certificate) {
        try {
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN") && part.getValue() instanceof String)
                            .map(part -> part.getValue().toString().toLowerCase(Locale.ROOT));
        } catch (InvalidNameException unreadable) {
            return Stream.empty();
        }
    }
}
