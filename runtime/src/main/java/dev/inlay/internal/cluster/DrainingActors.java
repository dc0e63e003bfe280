package dev.inlay.internal.cluster;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The text in an acknowledgement that names the actors that a member still runs: pairs of type and id in JSON. */
final class DrainingActors {

    static final int MAX_ACTORS = 1000;

    /** Every member reads it several times a second. */
    private static final int MAX_BYTES = 32 << 10;

    static final String TOO_MANY = "*";
    private static final TypeRef<List<List<String>>> PAIRS = new TypeRef<>() {};

    private DrainingActors() {}

    /** @param actors null for too many */
    static String write(@Nullable Set<Map.Entry<String, String>> actors) {
        if (actors == null || actors.isEmpty()) {
            return actors == null ? TOO_MANY : "";
        }
        byte[] json = JsonCodec.standard()
                .encode(actors.stream()
                        .map(actor -> List.of(actor.getKey(), actor.getValue()))
                        .toList());
        return json.length > MAX_BYTES ? TOO_MANY : new String(json, StandardCharsets.UTF_8);
    }

    /** Null if they were too many to name. */
    static @Nullable Set<Map.Entry<String, String>> read(String text) {
        if (text.isEmpty() || text.equals(TOO_MANY)) {
            return text.isEmpty() ? Set.of() : null;
        }
        List<List<String>> pairs = JsonCodec.standard().decode(text.getBytes(StandardCharsets.UTF_8), PAIRS.type());
        return pairs == null
                ? null
                : pairs.stream()
                        .map(pair -> Map.entry(pair.get(0), pair.get(1)))
                        .collect(Collectors.toSet());
    }
}
