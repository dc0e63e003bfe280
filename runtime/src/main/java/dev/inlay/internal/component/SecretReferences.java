package dev.inlay.internal.component;

import dev.inlay.component.MetadataItem;
import dev.inlay.component.SecretSource;
import dev.inlay.internal.support.ErrorMessages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The references to secrets in a resource.
 *
 * @param references the items whose values are secrets
 * @param storeName the component name of the secret store
 * @param place returns the path of an item in its resource, for messages
 */
record SecretReferences(List<MetadataItem.SecretKeyRef> references, String storeName, UnaryOperator<String> place) {

    /** @param failure why the store has not returned the secret; null if it has answered */
    private record Reply(
            Map<String, String> entries, @Nullable Throwable failure) {}

    /** Reads each secret once. Never fails: the result says which references have no value, and why. */
    Mono<ResolvedSecrets> resolve(SecretSource store, String namespace) {
        List<String> names = references.stream()
                .map(MetadataItem.SecretKeyRef::secretName)
                .distinct()
                .toList();
        Map<String, String> request = Map.of("namespace", namespace);
        return Flux.fromIterable(names)
                .concatMap(name -> ComponentCode.guard(Mono.defer(() -> store.get(name, request)))
                        .map(entries -> new Reply(entries, null))
                        .onErrorResume(error -> Mono.just(new Reply(Map.of(), error)))
                        .map(reply -> Map.entry(name, reply)))
                .collectMap(Map.Entry::getKey, Map.Entry::getValue)
                .map(this::pick);
    }

    private ResolvedSecrets pick(Map<String, Reply> replies) {
        Map<String, String> values = new HashMap<>();
        List<ResolvedSecrets.Gap> gaps = new ArrayList<>();
        for (MetadataItem.SecretKeyRef reference : references) {
            Reply reply = replies.getOrDefault(reference.secretName(), new Reply(Map.of(), null));
            String value = reply.entries().get(reference.key());
            if (value != null) {
                values.put(reference.name(), value);
            }
            if (value == null || value.isEmpty()) {
                gaps.add(new ResolvedSecrets.Gap(
                        reference.name(),
                        place.apply(reference.name()) + " refers to " + describe(reference, reply),
                        value != null,
                        reply.failure()));
            }
        }
        return new ResolvedSecrets(values, gaps);
    }

    private String describe(MetadataItem.SecretKeyRef reference, Reply reply) {
        String secret = "secret '" + reference.secretName() + "'";
        String store = "secret store '" + storeName + "'";
        Throwable failure = reply.failure();
        if (failure != null) {
            return secret + ", which cannot be read from " + store + ": " + ErrorMessages.of(failure);
        } else if (reply.entries().isEmpty()) {
            return secret + ", which " + store + " does not have";
        }
        return "key '" + reference.key() + "' of " + secret + " in " + store + ", which "
                + (reply.entries().containsKey(reference.key())
                        ? "is empty"
                        : "only has "
                                + String.join(
                                        ", ", new TreeSet<>(reply.entries().keySet())));
    }
}
