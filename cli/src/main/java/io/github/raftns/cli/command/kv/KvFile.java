package io.github.raftns.cli.command.kv;

import io.github.raftns.cli.command.CliFailure;
import io.github.raftns.cli.command.TextFile;
import io.github.raftns.rpc.codec.JsonRecords;
import io.github.raftns.rpc.model.FileText;
import io.github.raftns.rpc.model.KvKey;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.KvValue;
import io.github.raftns.rpc.model.Lookalikes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/**
 * Reads the {@code kvConfig.json} of a stock NameServer: {@code {"configTable":{"namespace":{"key":"value"}}}}. The
 * whole file is validated, and one fault rejects it.
 *
 * @param items sorted, unmodifiable
 * @param nulls items whose value is null: stock keeps them and answers as if they were not there
 */
record KvFile(SortedMap<KvKey, KvValue> items, List<String> nulls) {
    /** Leaves room for escapes, indentation and UTF-16 around the most items that a cluster keeps. */
    private static final long BYTES_MAX = 8L * KvValue.ALL_ITEMS_BYTES_MAX;

    private static final String FORM = "{\"configTable\":{\"namespace\":{\"key\":\"value\"}}}";

    private static final String TOO_MUCH = KvSize.LIMIT + "; remove items from the file";

    KvFile {
        items = Collections.unmodifiableSortedMap(new TreeMap<>(items));
        nulls = List.copyOf(nulls);
    }

    /** @throws CliFailure if the file is invalid; the message says what is wrong, where, and what was expected */
    static KvFile read(Path file) throws CliFailure {
        FileText text = TextFile.decode(bytes(file), file.toString());
        try (JsonParser json = JsonRecords.MAPPER.createParser(text.text())) {
            return new Reading(json, file).whole().requireCertain(text, file);
        } catch (UnexpectedEndOfInputException end) {
            throw new CliFailure(file + ": it ends in the middle, at " + place(end.getLocation())
                    + "; was it cut off? Expected: " + FORM + olderCopy(file));
        } catch (JacksonException wrong) {
            throw new CliFailure(file + ": " + JsonRecords.problem(wrong) + lookalike(wrong, text) + "; expected: "
                    + FORM + olderCopy(file));
        }
    }

    /** Values may hold any punctuation, so this looks only at the character at which the parser has stopped. */
    private static String lookalike(JacksonException wrong, FileText text) {
        long offset = wrong.getLocation() == null ? -1 : wrong.getLocation().getCharOffset();
        return offset < 0 || offset >= text.text().length()
                ? ""
                : Lookalikes.problemAtStart(text.text().substring((int) offset))
                        .map("; it "::concat)
                        .orElse("");
    }

    /** Returns whether this is the backup that a stock NameServer makes before it rewrites the file. */
    static boolean isOlderCopy(Path file) {
        return String.valueOf(file.getFileName()).endsWith(".bak");
    }

    private static byte[] bytes(Path file) throws CliFailure {
        try {
            if (Files.isDirectory(file)) {
                throw new CliFailure(file + ": a directory; expected the file kvConfig.json of a NameServer");
            }
            if (Files.size(file) > BYTES_MAX) {
                throw new CliFailure(file + ": it has over " + (BYTES_MAX >> 20) + " MiB and is not read; " + TOO_MUCH);
            }
            byte[] bytes = Files.readAllBytes(file);
            if (bytes.length == 0) {
                throw new CliFailure(file + ": it is empty; expected: " + FORM + olderCopy(file));
            }
            return bytes;
        } catch (NoSuchFileException missing) {
            throw new CliFailure(file + ": there is no such file" + olderCopy(file));
        } catch (IOException unreadable) {
            throw new CliFailure(file + ": cannot be read: " + unreadable.getMessage());
        }
    }

    /**
     * Returns a hint about the backup file, if there is one. A stock NameServer writes without syncing, so a crash may
     * leave a broken file beside a good copy of the state before the last change.
     */
    private static String olderCopy(Path file) {
        Path copy = file.resolveSibling(file.getFileName() + ".bak");
        return Files.isRegularFile(copy)
                ? ". Beside it is " + copy + ", as it was before its last change; import that if it is all there is"
                : "";
    }

    private KvFile requireCertain(FileText text, Path file) throws CliFailure {
        for (Map.Entry<KvKey, KvValue> item : items.entrySet()) {
            if (!text.isCertain(item.getKey().toString() + item.getValue().text())) {
                throw new CliFailure(file + ": the item " + item.getKey() + " " + TextFile.NOT_UNICODE);
            }
        }
        return this;
    }

    private static String place(TokenStreamLocation location) {
        return "line " + location.getLineNr() + ", column " + location.getColumnNr();
    }

    /**
     * Checks each item as the parser reaches it. A record could not give the documented line and column of an invalid
     * item, and the largest file that is accepted would not fit the heap of {@code ns} as maps of short items.
     */
    private static final class Reading {
        private final JsonParser json;
        private final Path file;
        private final SortedMap<KvKey, KvValue> items = new TreeMap<>();
        private final List<String> nulls = new ArrayList<>();
        private long bytes; // about what the items take in a cluster. Null values count too, to bound the memory

        Reading(JsonParser json, Path file) {
            this.file = file;
            this.json = json;
        }

        KvFile whole() throws CliFailure {
            try {
                return file();
            } catch (StreamConstraintsException tooMuch) {
                throw wrong(JsonRecords.problem(tooMuch)); // which has no place of its own
            }
        }

        private KvFile file() throws CliFailure {
            boolean said = false;
            expectObject(json.nextToken(), "the file");
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                boolean table = json.currentName().equals("configTable");
                JsonToken value = json.nextToken();
                if (!table) {
                    json.skipChildren();
                } else if (value != JsonToken.VALUE_NULL) {
                    expectObject(value, "'configTable'");
                    namespaces();
                }
                said |= table;
            }
            if (!said) {
                throw wrong("there is no 'configTable'");
            }
            if (json.nextToken() != null) {
                throw wrong("more follows after the end");
            }
            return new KvFile(items, nulls);
        }

        private void namespaces() throws CliFailure {
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String namespace = json.currentName();
                JsonToken value = json.nextToken();
                if (value != JsonToken.VALUE_NULL) {
                    expectObject(value, "namespace '" + namespace + "'");
                    items(namespace);
                }
            }
        }

        private void items(String namespace) throws CliFailure {
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                String key = json.currentName();
                JsonToken value = json.nextToken();
                bytes += KvSize.ofItem(namespace, key, value.isScalarValue() ? json.getString() : "");
                if (bytes > KvValue.ALL_ITEMS_BYTES_MAX) {
                    throw new CliFailure(file + ": its items are too large, since " + TOO_MUCH);
                }
                if (value == JsonToken.VALUE_NULL) {
                    nulls.add(namespace + "/" + key);
                } else if (value.isScalarValue()) {
                    item(namespace, key, json.getString());
                } else {
                    throw wrong("the value of '" + key + "' in namespace '" + namespace + "' is not a text");
                }
            }
        }

        private void item(String namespace, String key, String value) {
            try {
                items.put(new KvKey(new KvNamespace(namespace), key), new KvValue(value));
            } catch (IllegalArgumentException unfit) {
                throw wrong("item '" + shortened(key) + "' in namespace '" + shortened(namespace) + "' cannot be kept: "
                        + unfit.getMessage());
            }
        }

        private void expectObject(JsonToken token, String what) {
            if (token != JsonToken.START_OBJECT) {
                throw wrong(what + (token == null ? " is blank" : " is not an object"));
            }
        }

        private JacksonException wrong(String message) {
            return new Unfit(message, json.currentLocation());
        }
    }

    static String shortened(String text) {
        int max = 60;
        return text.length() <= max ? text : text.substring(0, text.offsetByCodePoints(0, max / 2)) + "...";
    }

    /** Reports valid JSON that has the wrong structure or an invalid item. */
    private static final class Unfit extends JacksonException {
        private static final long serialVersionUID = 1L;

        Unfit(String message, TokenStreamLocation where) {
            super(message, where, null);
        }
    }
}
