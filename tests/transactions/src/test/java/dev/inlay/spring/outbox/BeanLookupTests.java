package dev.inlay.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.spring.internal.LateLookup;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The lookup of the application's databases creates lazy beans, for which it needs Spring's locks. */
class BeanLookupTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @Test
    void a_lookup_that_is_blocked_holds_up_no_other_and_both_get_the_same_result() {
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        CompletableFuture<String> blocked =
                new CompletableFuture<String>().orTimeout(LIMIT.toSeconds(), TimeUnit.SECONDS);
        LateLookup<String> lookup = new LateLookup<>(() -> begun.complete(true) ? blocked.join() : "fast");
        CompletableFuture<String> slow = CompletableFuture.supplyAsync(lookup);
        assertThat(begun).succeedsWithin(LIMIT);

        assertThat(lookup.get()).isEqualTo("fast");

        blocked.complete("slow");
        assertThat(slow).succeedsWithin(LIMIT).isEqualTo("fast");
    }
}
