package io.github.raftns.namesrv.view;

import java.security.SecureRandom;

/**
 * Hashes names with a secret key, so that nobody outside this process can predict the hashes. Otherwise a client could
 * make a hundred thousand broker names or tombstones fall into one shard, on every node and after every restart.
 *
 * <p>The characters, three at a time, are the coefficients of a polynomial, and the hash is its value at a secret point
 * modulo 2^61 - 1: two different names have the same value at a few points of 2^61, whatever they are (J. L. Carter and
 * M. N. Wegman, Universal Classes of Hash Functions, 1979).
 */
final class SecretHash {
    private static final long PRIME = (1L << 61) - 1;
    private static final long POINT;
    private static final long FACTOR;

    static {
        SecureRandom random = new SecureRandom();
        POINT = (random.nextLong() >>> 4) + 2; // below the prime, and neither 0 nor 1
        FACTOR = random.nextLong() | 1;
    }

    private SecretHash() {}

    static int of(String name) {
        int length = name.length();
        long value = length + 1L; // names of different lengths differ in it
        int at = 0;
        while (at + 2 < length) {
            long three = ((long) name.charAt(at) << 32) | ((long) name.charAt(at + 1) << 16) | name.charAt(at + 2);
            value = next(value, three);
            at += 3;
        }
        long rest = 0;
        while (at < length) {
            rest = (rest << 16) | name.charAt(at);
            at++;
        }
        value = reduced(next(value, rest));
        return (int) (((value == PRIME ? 0 : value) * FACTOR) >>> 32);
    }

    /** At most a little above the prime, as what is given must be. */
    private static long next(long value, long coefficient) {
        long high = Math.multiplyHigh(value, POINT);
        long low = value * POINT;
        return reduced((low & PRIME) + ((high << 3) | (low >>> 61)) + coefficient);
    }

    private static long reduced(long value) {
        return (value & PRIME) + (value >>> 61);
    }
}
