package dev.inlay.component.redis;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.configuration.internal.Items;
import dev.inlay.error.ErrorMessages;
import io.lettuce.core.KeyValue;
import io.lettuce.core.ScanArgs;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Configuration in Redis. Each string of the database is an item: {@code value} or {@code value||version}. */
final class RedisConfigurationStore implements ConfigurationStore {

    private static final int PAGE = 200;

    private final ComponentLink link;
    private final KeyspaceEvents events;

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
                .collect(Items::new, (items, page) -> page.forEach(stored -> add(stored, items)))
                .map(Items::asMap));
    }

    /** As in Dapr, an empty value is no item, and what follows a second separator is dropped. */
    private static void add(KeyValue<String, byte[]> stored, Items items) {
        if (stored.hasValue()) {
            String[] parts = new String(stored.getValue(), StandardCharsets.UTF_8).split("\\|\\|", 3);
            if (!parts[0].isEmpty()) {
                items.put(stored.getKey(), new ConfigurationItem(parts[0], parts.length > 1 ? parts[1] : "", Map.of()));
            }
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
