package io.github.raftns.cli.command;

import com.google.protobuf.Message;
import io.github.raftns.rpc.codec.MessageJson;
import io.github.raftns.rpc.model.EncodedBody;
import io.github.raftns.rpc.model.Printable;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Prints JSON documents, and escapes the control characters that a terminal would interpret. */
public final class Json {
    private static final JsonFactory FACTORY = new JsonFactory();

    private Json() {}

    public interface Writing {
        void to(JsonGenerator json);
    }

    /** Prints the document while it is being written, so it need not fit the heap. */
    public static void print(PrintWriter out, Writing writing) {
        try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), new PrintableWriter(out))) {
            writing.to(json);
        }
        out.println();
    }

    /** Escapes control characters. Closing this writer leaves the output open. */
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
        public void flush() {
            out.flush();
        }

        @Override
        public void close() {
            flush();
        }
    }

    /** Prints the reply to a native request, in the form that the HTTP port gives it. */
    public static void print(PrintWriter out, Message reply) {
        out.println(printable(MessageJson.text(reply)));
    }

    /** Prints a document as a node sent it, apart from the escapes. */
    public static void print(PrintWriter out, EncodedBody document) {
        out.println(printable(text(document)));
    }

    /** Writes a text field, or null for an empty text. */
    public static void textOrNull(JsonGenerator json, String name, String text) {
        json.writeStringProperty(name, text.isEmpty() ? null : text);
    }

    public static void texts(JsonGenerator json, String name, List<String> texts) {
        json.writeArrayPropertyStart(name);
        for (String text : texts) {
            json.writeString(text);
        }
        json.writeEndArray();
    }

    public static void messages(JsonGenerator json, String name, List<? extends Message> messages) {
        json.writeArrayPropertyStart(name);
        for (Message message : messages) {
            MessageJson.write(json, message);
        }
        json.writeEndArray();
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
