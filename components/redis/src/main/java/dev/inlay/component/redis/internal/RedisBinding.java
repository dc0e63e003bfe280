package dev.inlay.component.redis.internal;

import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.support.BooleanText;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.ErrorMessages;
import io.lettuce.core.RedisException;
import io.lettuce.core.SetArgs;
import io.lettuce.core.output.IntegerOutput;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Reads and writes the key that a request names. A value and its TTL are written in one step. */
final class RedisBinding implements OutputBinding {

    private static final LuaScript INCREMENT_AND_EXPIRE =
            new LuaScript("redis.call('incr', KEYS[1]) return redis.call('pexpire', KEYS[1], ARGV[1])");

    private static final Pattern OF_LOGIN = Pattern.compile("^WRONGPASS|^NOAUTH|invalid password");
    private static final Pattern OF_VALUE = Pattern.compile("WRONGTYPE|value is not an integer|would overflow");

    private final ComponentLink link;

    RedisBinding(ComponentLink link) {
        this.link = link;
    }

    @Override
    public Mono<Void> init() {
        return link.open(() -> INCREMENT_AND_EXPIRE, opened -> Mono.empty())
                .onErrorMap(
                        error -> says(error, OF_LOGIN),
                        error -> new InvalidComponentException(ErrorMessages.of(error)));
    }

    @Override
    public List<String> operations() {
        return List.of("create", "delete", "get", "increment");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        return Mono.defer(() -> {
                    String key = request.metadata().getOrDefault("key", "");
                    if (key.isEmpty()) {
                        throw BindingException.invalidRequest("redis binding: missing key in request metadata");
                    }
                    return request.operation().equals("get")
                            ? get(key, deletes(request))
                            : change(key, request).then(Mono.<BindingResponse>empty());
                })
                .onErrorMap(
                        error -> says(error, OF_VALUE),
                        error -> BindingException.invalidRequest(ErrorMessages.of(error)));
    }

    /** As in Dapr, no other word for true deletes the key. */
    private static boolean deletes(BindingRequest request) {
        return BooleanText.ofMetadata("delete", request.metadata().getOrDefault("delete", ""), "true"::equals);
    }

    private Mono<BindingResponse> get(String key, boolean deletes) {
        return link.use(open -> open.call(redis -> deletes ? redis.getdel(key) : redis.get(key)))
                .defaultIfEmpty(new byte[0])
                .map(value -> new BindingResponse(value, Map.of()));
    }

    private Mono<Void> change(String key, BindingRequest request) {
        if (request.operation().equals("delete")) {
            return link.use(open -> open.run(redis -> redis.del(key)));
        }
        Long millis = ttlMillis(request.metadata());
        if (request.operation().equals("create")) {
            SetArgs expiry = millis == null ? new SetArgs() : SetArgs.Builder.px(millis);
            return link.use(open -> open.run(redis -> redis.set(key, request.data(), expiry)));
        }
        if (millis == null) {
            return link.use(open -> open.run(redis -> redis.incr(key)));
        }
        return link.use(open -> INCREMENT_AND_EXPIRE.run(
                        open,
                        () -> new IntegerOutput<>(RedisConnection.CODEC),
                        List.of(key),
                        values -> values.add((long) millis)))
                .then();
    }

    /** Dapr reads both names in any case, and prefers the first. */
    private static @Nullable Long ttlMillis(Map<String, String> metadata) {
        Map<String, String> anyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        anyCase.putAll(metadata);
        String name = anyCase.containsKey("ttl") ? "ttl" : "ttlInSeconds";
        String text = anyCase.getOrDefault(name, "");
        if (text.isEmpty()) {
            return null;
        }
        long millis;
        try {
            millis = Durations.boundedTtl(Durations.parseOrSeconds(text)).toMillis();
        } catch (IllegalArgumentException | ArithmeticException e) {
            millis = 0;
        }
        if (millis <= 0) {
            throw BindingException.invalidRequest("metadata " + name + " is '" + text
                    + "' (expected: a positive number of seconds, or a duration as 1m30s)");
        }
        return millis;
    }

    private static boolean says(Throwable error, Pattern reply) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
                .anyMatch(each -> each instanceof RedisException
                        && reply.matcher(String.valueOf(each.getMessage())).find());
    }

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
