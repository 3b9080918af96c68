package io.github.raftns.cli.command;

import com.google.protobuf.Message;
import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.codec.MessageJson;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Printable;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;

/**
 * Prints JSON documents, and escapes the control characters that a terminal would interpret. The names and the order of
 * the components of a printed record are those of the fields that {@code docs/reference/cli.md} documents.
 */
public final class Json {

    private Json() {}

    /**
     * Prints a record, a collection or a map while it is being written, so a {@code Stream} in it need not fit the
     * heap. Only this method loads the mapper.
     */
    public static void print(PrintWriter out, Object document) {
        JsonRecords.MAPPER.writeValue(new PrintableWriter(out), document);
        out.println();
    }

    /** Escapes control characters. It neither flushes nor closes the output, which belongs to the command. */
    private static final class PrintableWriter extends Writer {
        private final PrintWriter out;

        PrintableWriter(PrintWriter out) {
            this.out = out;
        }

        @Override
        public void write(char[] text, int from, int length) {
            out.write(printable(new String(text, from, length)));
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }

    /** Prints the reply to a native request, in the form that the HTTP port gives it. */
    public static void print(PrintWriter out, Message reply) {
        out.println(printable(MessageJson.text(reply)));
    }

    /** Prints a document as a node sent it, apart from the escapes. */
    public static void print(PrintWriter out, EncodedBody document) {
        out.println(printable(text(document)));
    }

    /** Returns null for an empty text. */
    public static String orNull(String text) {
        return text.isEmpty() ? null : text;
    }

    /** Returns each value as a text, for names and addresses, which would otherwise be printed as objects. */
    public static List<String> texts(Collection<?> values) {
        return values.stream().map(Object::toString).toList();
    }

    public static String text(EncodedBody document) {
        return new String(document.toByteArray(), StandardCharsets.UTF_8);
    }

    /** Escapes control characters except line breaks and tabs. They occur only in strings, so values are unchanged. */
    private static String printable(String json) {
        StringBuilder printable = new StringBuilder(json.length());
        for (int i = 0; i < json.length(); i++) {
            char c = json.charAt(i);
            boolean blank = c == '\n' || c == '\r' || c == '\t';
            if (Printable.isSteering(c) && !blank) {
                printable.append(Printable.escape(c));
            } else {
                printable.append(c);
            }
        }
        return printable.toString();
    }
}
