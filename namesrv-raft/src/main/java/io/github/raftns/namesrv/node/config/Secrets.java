package io.github.raftns.namesrv.node.config;

import java.util.Locale;
import java.util.Set;

/** Masks secrets in messages, in the output of {@code -p} and in the reply to {@code GET_NAMESRV_CONFIG} (code 319). */
final class Secrets {
    static final String MASK = "******";

    private static final Set<String> WITH_CREDENTIALS = Set.of("socksProxyConfig", "metricsGrpcExporterHeader");

    private Secrets() {}

    static boolean isSecret(String key) {
        String lower = key.toLowerCase(Locale.ROOT);
        return lower.contains("password") || lower.contains("secret") || WITH_CREDENTIALS.contains(key);
    }

    static String masked(String key, String value) {
        return isSecret(key) ? MASK : value;
    }
}
