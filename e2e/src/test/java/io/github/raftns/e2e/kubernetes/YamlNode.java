package io.github.raftns.e2e.kubernetes;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** Reads one part of a YAML document. Asking for something that is not there fails the test. */
public record YamlNode(Object value) {
    /** Returns the documents that are not empty. A key that occurs twice is an error. */
    public static List<YamlNode> parse(String text) {
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        List<YamlNode> documents = new ArrayList<>();
        for (Object document : new Yaml(options).loadAll(text)) {
            if (document != null) {
                documents.add(new YamlNode(document));
            }
        }
        return documents;
    }

    Optional<YamlNode> find(String... path) {
        Object found = value;
        for (String key : path) {
            found = found instanceof Map<?, ?> map ? map.get(key) : null;
        }
        return Optional.ofNullable(found).map(YamlNode::new);
    }

    YamlNode at(String... path) {
        return find(path).orElseThrow(() -> new AssertionError("no " + List.of(path) + " in " + value));
    }

    public String text(String... path) {
        return at(path).value.toString();
    }

    public List<YamlNode> items(String... path) {
        return ((List<?>) at(path).value).stream().map(YamlNode::new).toList();
    }

    Map<?, ?> map(String... path) {
        return (Map<?, ?>) at(path).value;
    }
}
