package io.github.raftns.rpc.message;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Lists the languages that a sender can name in a header. The ordinal is the number in a binary header. */
public enum Language {
    JAVA,
    CPP,
    DOTNET,
    PYTHON,
    DELPHI,
    ERLANG,
    RUBY,
    /** Also stands for a language that is missing or unknown. */
    OTHER,
    HTTP,
    GO,
    PHP,
    OMS,
    RUST,
    NODE_JS;

    private static final List<Language> BY_NUMBER = List.of(values());
    private static final Map<String, Language> BY_NAME =
            BY_NUMBER.stream().collect(Collectors.toMap(Language::name, language -> language));

    /** @param name as in a JSON header; may be null */
    public static Language named(String name) {
        return name == null ? OTHER : BY_NAME.getOrDefault(name, OTHER);
    }

    public static Language numbered(int number) {
        return number >= 0 && number < BY_NUMBER.size() ? BY_NUMBER.get(number) : OTHER;
    }
}
