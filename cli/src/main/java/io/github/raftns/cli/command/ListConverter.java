package io.github.raftns.cli.command;

import io.github.raftns.cli.topics.DeliverySetting;
import io.github.raftns.cli.topics.Remainder;
import io.github.raftns.rpc.model.HostPort;
import io.github.raftns.rpc.model.KvNamespace;
import io.github.raftns.rpc.model.ListText;
import io.github.raftns.rpc.model.UnorderedTopics;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Splits the value of a list option as {@link ListText} does. Picocli adds all its items to the option's list. */
public abstract class ListConverter<T> implements ITypeConverter<List<T>> {
    private final Function<String, T> parser;

    private ListConverter(Function<String, T> parser) {
        this.parser = parser;
    }

    @Override
    public final List<T> convert(String text) {
        List<String> items = Converters.converted(text, ListText::items);
        if (items.isEmpty()) {
            throw new TypeConversionException("the list '" + text + "' is empty");
        }
        return items.stream().map(item -> Converters.converted(item, parser)).toList();
    }

    public static final class Addresses extends ListConverter<HostPort> {
        Addresses() {
            super(HostPort::parse);
        }
    }

    static final class AddressArguments extends ListConverter<AddressArgument> {
        AddressArguments() {
            super(AddressArgument::parse);
        }
    }

    public static final class NameServerAddresses extends ListConverter<HostPort> {
        NameServerAddresses() {
            super(HostPort::parseNameServer);
        }
    }

    public static final class Namespaces extends ListConverter<KvNamespace> {
        Namespaces() {
            super(KvNamespace::new);
        }
    }

    public static final class TopicPatterns extends ListConverter<String> {
        TopicPatterns() {
            super(UnorderedTopics::checkPattern);
        }
    }

    public static final class DeliverySettings extends ListConverter<DeliverySetting> {
        DeliverySettings() {
            super(key -> Converters.oneOf(key, DeliverySetting.values()));
        }
    }

    public static final class RemainderKinds extends ListConverter<Remainder.Kind> {
        RemainderKinds() {
            super(name -> Converters.oneOf(name, Remainder.Kind.values()));
        }
    }

    public static final class Words extends ListConverter<String> {
        Words() {
            super(Function.identity());
        }
    }
}
