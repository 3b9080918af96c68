package io.github.raftns.namesrv.view;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;

/**
 * Packs a few topic names into one byte array, like a slotted page of a database: heads grow from the front, texts from
 * the end, and a name that comes is written between them while there is space. So versions share the array, and each
 * knows how many of the names are its own; it ignores those that follow.
 *
 * <pre>
 * count | hash, reach | hash, reach | ...   room   ... | text of the 2nd | text of the 1st |
 * </pre>
 *
 * <p>The count is that of the newest version. The reach of a name is how many bytes of UTF-8 it and those before it
 * take at the end, so it holds in a larger array as well. One thread writes; any thread reads the names that were there
 * when it was given the page by a safe publication.
 */
final class NamePage {
    static final byte[] EMPTY = new byte[Integer.BYTES];

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());
    private static final int HEAD_BYTES = 2 * Integer.BYTES;

    private NamePage() {}

    /** The place of the name among the first so many; negative when it is not there. */
    static int find(byte[] page, int count, String name, int hash) {
        for (int at = 0; at < count; at++) {
            if (hash(page, at) == hash && isAt(page, at, name)) {
                return at;
            }
        }
        return -1;
    }

    private static boolean isAt(byte[] page, int at, String name) {
        int start = start(page, at);
        int bytes = bytes(page, at);
        if (bytes != name.length()) {
            return bytes > name.length() && name(page, at).equals(name);
        }
        for (int i = 0; i < bytes; i++) {
            if (page[start + i] != name.charAt(i)) {
                return false; // only ASCII has as many bytes as characters, and no byte of the rest equals a character
            }
        }
        return true;
    }

    static int hash(byte[] page, int at) {
        return (int) INTS.get(page, head(at));
    }

    static String name(byte[] page, int at) {
        return new String(page, start(page, at), bytes(page, at), StandardCharsets.UTF_8);
    }

    /**
     * A page with the first so many names and another behind them; the same page when it has those alone, and free
     * space.
     */
    static byte[] and(byte[] page, int count, String name, int hash) {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        int bytes = head(count + 1) + reach(page, count) + text.length;
        byte[] more = page;
        if ((int) INTS.get(page, 0) != count || bytes > page.length) {
            more = new byte[bytes + bytes / 2];
            System.arraycopy(page, 0, more, 0, head(count));
            int texts = reach(page, count);
            System.arraycopy(page, page.length - texts, more, more.length - texts, texts);
        }
        add(more, count, hash, text, 0, text.length);
        return more;
    }

    /** A page with the names at these places. */
    static byte[] only(byte[] page, int[] kept) {
        int bytes = head(kept.length);
        for (int at : kept) {
            bytes += bytes(page, at);
        }
        byte[] fewer = new byte[bytes];
        for (int i = 0; i < kept.length; i++) {
            add(fewer, i, hash(page, kept[i]), page, start(page, kept[i]), bytes(page, kept[i]));
        }
        return fewer;
    }

    /** Writes a name into the page's free space. */
    private static void add(byte[] page, int count, int hash, byte[] from, int start, int bytes) {
        int reach = reach(page, count) + bytes;
        System.arraycopy(from, start, page, page.length - reach, bytes);
        INTS.set(page, head(count), hash);
        INTS.set(page, head(count) + Integer.BYTES, reach);
        INTS.set(page, 0, count + 1);
    }

    private static int head(int at) {
        return Integer.BYTES + at * HEAD_BYTES;
    }

    /** Of all texts of the first so many names. */
    private static int reach(byte[] page, int count) {
        return count == 0 ? 0 : (int) INTS.get(page, head(count) - Integer.BYTES);
    }

    private static int start(byte[] page, int at) {
        return page.length - reach(page, at + 1);
    }

    private static int bytes(byte[] page, int at) {
        return reach(page, at + 1) - reach(page, at);
    }
}
