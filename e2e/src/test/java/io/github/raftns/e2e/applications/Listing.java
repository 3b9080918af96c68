package io.github.raftns.e2e.applications;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Says how a route shows a broker's queues. */
enum Listing {
    WRITABLE,
    READ_ONLY,
    ABSENT;

    private static final int WRITE_PERMISSION = 2;

    static Listing of(String brokerName, String route) {
        Matcher queues = Pattern.compile("\"brokerName\":\"" + brokerName + "\",\"perm\":(\\d)")
                .matcher(route);
        if (!queues.find()) {
            return ABSENT;
        }
        return (Integer.parseInt(queues.group(1)) & WRITE_PERMISSION) == 0 ? READ_ONLY : WRITABLE;
    }
}
