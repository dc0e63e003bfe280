package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.internal.configuration.ConfigurationItems;
import dev.inlay.internal.support.ErrorMessages;
import io.lettuce.core.KeyValue;
import io.lettuce.core.ScanArgs;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Configuration in Redis. Each string of the database is an item: {@code value} or {@code value||version}. */
final class RedisConfigurationStore implements ConfigurationStore {

    private static final Logger LOG = LoggerFactory.getLogger(RedisConfigurationStore.class);
    private static final int PAGE = 200;
    private static final String SEPARATOR = "||";

    private final ComponentLink link;
    private final KeyspaceEvents events;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    RedisConfigurationStore(ComponentContext context, ApplicationRedis application, Duration pollInterval) {
        this.link = new ComponentLink(context, application);
        this.events = new KeyspaceEvents(context, link, pollInterval);
    }

    @Override
    public Mono<Void> init() {
        return link.open(() -> LuaScript.LOCK, opened -> Mono.empty())
                .onErrorMap(
                        RedisConfigurationStore::isLoginRefused,
                        error -> new InvalidComponentException(ErrorMessages.of(error)));
    }

    private static boolean isLoginRefused(Throwable error) {
        return ErrorMessages.of(ErrorMessages.rootCause(error)).matches("(WRONGPASS|NOAUTH|ERR invalid password).*");
    }

    @Override
    public Mono<Map<String, ConfigurationItem>> get(Set<String> keys, Map<String, String> metadata) {
        return link.use(open -> (keys.isEmpty() ? open.scan(ScanArgs.Builder.limit(PAGE)) : Flux.fromIterable(keys))
                .buffer(PAGE)
                // MGET has no value for a key of another type.
                .concatMap(page -> open.call(commands -> commands.mget(page.toArray(String[]::new))), 0)
                .collect(
                        ConfigurationItems::new,
                        (items, page) -> page.forEach(stored -> add(stored, !keys.isEmpty(), items)))
                .map(ConfigurationItems::asMap));
    }

    /** As in Dapr, an empty value is no item, but the version follows the last separator: Dapr cuts a value that contains one. */
    private void add(KeyValue<String, byte[]> stored, boolean isNamed, ConfigurationItems items) {
        if (stored.hasValue()) {
            String text = text(stored, isNamed);
            int separator = text.lastIndexOf(SEPARATOR);
            String value = separator < 0 ? text : text.substring(0, separator);
            String version = separator < 0 ? "" : text.substring(separator + SEPARATOR.length());
            if (!value.isEmpty()) {
                items.put(stored.getKey(), new ConfigurationItem(value, version, Map.of()));
            }
        }
    }

    /** Binary data of others in the database must not fail a read of all keys, so there such a value counts as empty. */
    private String text(KeyValue<String, byte[]> stored, boolean isNamed) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(stored.getValue()))
                    .toString();
        } catch (CharacterCodingException e) {
            String reason = "the value of the key '" + stored.getKey()
                    + "' is not text in UTF-8 (cure: write it in UTF-8, or binary data as base64)";
            if (isNamed) {
                throw new IllegalStateException(reason);
            }
            if (!hasWarned.getAndSet(true)) {
                LOG.warn("Reads of all configuration items at {} leave out values such as this: {}", address(), reason);
            }
            return "";
        }
    }

    @Override
    public Flux<Set<String>> watch(Set<String> keys, Map<String, String> metadata) {
        return events.of(keys);
    }

    /** A former primary may no longer get the changes. */
    @Override
    public Mono<Void> ping() {
        return link.use(RedisConnection::probeWrites);
    }

    @Override
    public String address() {
        return link.settings().address();
    }

    @Override
    public Mono<Void> close() {
        return link.close();
    }
}
