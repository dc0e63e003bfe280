package dev.inlay.internal.network.conversation;

import dev.inlay.conversation.RejectedPromptException;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/**
 * Learns which parameters a model refuses. No list of models could tell: there are new ones every month, and users name their
 * deployments themselves. Thread-safe.
 */
public final class OptionalParameters {

    private final Set<String> refused = ConcurrentHashMap.newKeySet();

    /**
     * Repeats a request without a parameter that its rejection names.
     *
     * @param optional the parameters that the request can do without
     * @param request sends the request without the given parameters
     */
    public <T> Mono<T> send(Set<String> optional, Function<Set<String>, Mono<T>> request) {
        return Mono.defer(
                () -> send(optional, optional.stream().filter(refused::contains).collect(Collectors.toSet()), request));
    }

    private <T> Mono<T> send(Set<String> optional, Set<String> omitted, Function<Set<String>, Mono<T>> request) {
        return request.apply(omitted)
                // Only a success is proof: a rejection may have the name because it quotes the prompt.
                .doOnNext(response -> refused.addAll(omitted))
                .onErrorResume(RejectedPromptException.class, rejection -> {
                    Set<String> more = new HashSet<>(omitted);
                    optional.stream()
                            .filter(String.valueOf(rejection.getMessage())::contains)
                            .forEach(more::add);
                    return more.equals(omitted) ? Mono.error(rejection) : send(optional, more, request);
                });
    }
}
