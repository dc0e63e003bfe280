package dev.inlay.spring.outbox;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import reactor.core.publisher.Mono;

/** A broker that keeps what is published, unless it is set to reject it. */
public final class TestBroker implements ComponentFactory, MessageBroker {

    private static final Pattern DATA = Pattern.compile("\"data\":(\"[^\"]*\"|[^,}]*)");

    public final List<BrokerMessage> messages = new CopyOnWriteArrayList<>();
    public volatile Predicate<BrokerMessage> rejects = message -> false;

    /** Messages that are kept, but never confirmed. */
    public volatile Predicate<BrokerMessage> hangs = message -> false;

    public static String dataOf(BrokerMessage message) {
        Matcher data = DATA.matcher(new String(message.data(), StandardCharsets.UTF_8));
        return data.find() ? data.group(1).replace("\"", "") : "";
    }

    public List<String> events() {
        return messages.stream().map(TestBroker::dataOf).toList();
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return Mono.defer(() -> {
            if (rejects.test(message)) {
                throw new IllegalStateException("the broker does not like " + dataOf(message));
            }
            messages.add(message);
            return hangs.test(message) ? Mono.never() : Mono.empty();
        });
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        return Mono.never();
    }

    @Override
    public String type() {
        return "pubsub.test";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    public Component create(ComponentContext context) {
        return this;
    }
}
