package io.github.raftns.namesrv.server.console;

/** Orders names as people do: {@code broker-2} comes before {@code broker-10}, and case only breaks ties. */
final class NaturalOrder {
    private NaturalOrder() {}

    static int compare(String left, String right) {
        for (int at = 0; at < Math.min(left.length(), right.length()); at++) {
            int leftDigits = digitsFrom(left, at);
            int rightDigits = digitsFrom(right, at);
            if (leftDigits > 0 && rightDigits > 0 && leftDigits != rightDigits) {
                return leftDigits - rightDigits;
            }
            int difference = Character.toLowerCase(left.charAt(at)) - Character.toLowerCase(right.charAt(at));
            if (difference != 0) {
                return difference;
            }
        }
        return left.length() == right.length() ? left.compareTo(right) : left.length() - right.length();
    }

    private static int digitsFrom(String text, int start) {
        int end = start;
        while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
            end++;
        }
        return end - start;
    }
}
