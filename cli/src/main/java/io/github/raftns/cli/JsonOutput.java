package io.github.raftns.cli;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Passes on the output of a command that runs with {@code --json}, and adds the field {@code error} if it fails.
 *
 * <p>A script expects one document, so the field goes into the last object that the command has printed. For that, the
 * last few characters are held back until the command flushes its output or ends. Standard error waits with them, so
 * that no message lands inside a line of JSON. A command that streams flushes after each line, and its failure is then
 * a line of its own. The class is thread-safe.
 */
final class JsonOutput implements AutoCloseable {
    private static final int HELD_MAX = "{}]\r\n".length();

    /** Matches the end of a document that is an object, or an array of objects. */
    private static final Pattern END_OF_OBJECT = Pattern.compile("(?s)(.+)(}]?\r?\n)");

    private final PrintWriter out;
    private final PrintWriter err;
    private final StringBuilder heldOut = new StringBuilder();
    private final StringBuilder heldErr = new StringBuilder();

    private record ErrorJson(String kind, String message, List<String> details) {}

    JsonOutput(PrintWriter out, PrintWriter err) {
        this.out = out;
        this.err = err;
    }

    PrintWriter out() {
        return new PrintWriter(new Writer() {
            @Override
            public void write(char[] text, int from, int length) {
                writeOut(new String(text, from, length));
            }

            @Override
            public void flush() throws IOException {
                release();
                if (out.checkError()) {
                    throw new IOException("the output is closed");
                }
            }

            @Override
            public void close() {}
        });
    }

    PrintWriter err() {
        return new PrintWriter(new Writer() {
            @Override
            public void write(char[] text, int from, int length) {
                writeErr(new String(text, from, length));
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        });
    }

    /** Call it once, after the command has ended. */
    synchronized void add(CliFailure failure) {
        StringWriter line = new StringWriter();
        Json.print(
                new PrintWriter(line),
                Map.of("error", new ErrorJson(failure.kind().toString(), failure.getMessage(), failure.details())));
        Matcher end = END_OF_OBJECT.matcher(heldOut.toString());
        if (end.matches()) {
            String object = line.toString().strip();
            String field = object.substring(1, object.length() - 1);
            heldOut.insert(end.start(2), (end.group(1).endsWith("{") ? "" : ",") + field);
        } else {
            boolean isCutOff = !heldOut.isEmpty() && !heldOut.toString().endsWith("\n");
            heldOut.append(isCutOff ? System.lineSeparator() : "").append(line);
        }
    }

    @Override
    public void close() {
        release();
    }

    private synchronized void writeOut(String text) {
        heldOut.append(text);
        int passed = Math.max(0, heldOut.length() - HELD_MAX);
        out.append(heldOut, 0, passed);
        heldOut.delete(0, passed);
    }

    private synchronized void writeErr(String text) {
        heldErr.append(text);
        if (heldOut.isEmpty()) {
            release();
        }
    }

    private synchronized void release() {
        out.append(heldOut).flush();
        heldOut.setLength(0);
        if (!heldErr.isEmpty()) {
            err.append(heldErr).flush();
            heldErr.setLength(0);
        }
    }
}
