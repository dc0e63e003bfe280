package dev.inlay.component.kubernetes.internal;

import java.util.List;
import reactor.core.publisher.Mono;

/** Resolves host names. */
interface Dns {

    /** The IP addresses of a host; none if it does not exist. Fails if no DNS server responds. */
    Mono<List<String>> addresses(String host);

    Mono<Void> close();
}
