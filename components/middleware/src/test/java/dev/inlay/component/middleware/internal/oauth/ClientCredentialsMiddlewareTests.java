package dev.inlay.component.middleware.internal.oauth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.middleware.internal.TestPipeline;
import dev.inlay.message.InvokeRequest;
import dev.inlay.middleware.HttpMiddleware;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Every request gets a token that the component gets for itself. */
class ClientCredentialsMiddlewareTests {

    private static final String BASIC = "Basic c2hvcDpzJTI2Y3JldA==";

    private final Provider provider = new Provider();
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final InterruptedClock time = new InterruptedClock(clock);
    private final List<HttpMiddleware> made = new ArrayList<>();

    @AfterEach
    void close() {
        made.forEach(filter -> filter.close().block(TestPipeline.LIMIT));
        provider.close();
    }

    private TestPipeline filtered(Map<String, String> more) {
        Map<String, String> metadata = new HashMap<>(Map.of(
                "clientID", "shop",
                "clientSecret", "s&cret",
                "scopes", "read,write",
                "tokenURL", provider.url("/token"),
                "headerName", "authorization"));
        metadata.putAll(more);
        HttpMiddleware filter =
                TestPipeline.create(new ClientCredentialsMiddlewareFactory(), TimeSource.of(time), metadata);
        made.add(filter);
        return TestPipeline.of(filter);
    }

    private void give(String token, int seconds) {
        provider.respond(
                "/token",
                200,
                "{\"access_token\": \"" + token + "\", \"token_type\": \"bearer\", \"expires_in\": " + seconds + "}");
    }

    private static String tokenOf(TestPipeline filtered, InvokeRequest request) {
        filtered.send(request);
        return String.valueOf(
                filtered.forwarded.get(filtered.forwarded.size() - 1).headers().all("authorization"));
    }

    @Test
    void aTokenIsAskedForOnceAndReplacesWhatTheCallerSays() {
        give("t1", 3600);
        TestPipeline filtered = filtered(Map.of("authStyle", "2", "endpointParamsQuery", "audience=orders%20api"));
        assertThat(tokenOf(filtered, TestPipeline.get("a", "Authorization", "the caller's")))
                .isEqualTo("[Bearer t1]");
        assertThat(tokenOf(filtered, TestPipeline.get("b"))).isEqualTo("[Bearer t1]");
        assertThat(provider.requests)
                .containsExactly(new Provider.Asked(
                        "/token", BASIC, "audience=orders+api&grant_type=client_credentials&scope=read+write"));
    }

    @Test
    void aTokenIsAskedForAgainShortlyBeforeItRunsOut() {
        give("t1", 60);
        TestPipeline filtered = filtered(Map.of());
        assertThat(tokenOf(filtered, TestPipeline.get("a"))).isEqualTo("[Bearer t1]");
        give("t2", 60);
        clock.advanceTimeBy(Duration.ofSeconds(49));
        assertThat(tokenOf(filtered, TestPipeline.get("a"))).isEqualTo("[Bearer t1]");
        clock.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(tokenOf(filtered, TestPipeline.get("a"))).isEqualTo("[Bearer t2]");
    }

    @Test
    void requestsThatComeTogetherWaitForOneToken() {
        give("t1", 3600);
        TestPipeline filtered = filtered(Map.of());
        Flux.range(0, 20)
                .flatMap(i -> filtered.exchange(TestPipeline.get("a")).subscribeOn(Schedulers.parallel()))
                .blockLast(TestPipeline.LIMIT);
        assertThat(filtered.forwarded).hasSize(20);
        assertThat(provider.requests).hasSize(1);
    }

    @Test
    void aRequestThatSawAnExpiredTokenTakesTheOneThatAnotherHasGotSince() {
        give("t1", 60);
        TestPipeline filtered = filtered(Map.of());
        filtered.send(TestPipeline.get("a"));
        give("t2", 60);
        clock.advanceTimeBy(Duration.ofSeconds(60));
        time.beforeNextReading = () -> filtered.send(TestPipeline.get("faster"));
        assertThat(tokenOf(filtered, TestPipeline.get("slower"))).isEqualTo("[Bearer t2]");
        assertThat(provider.requests).hasSize(2);
    }

    @Test
    void whereTheSecretGoesCanBeSaid() {
        give("t1", 3600);
        filtered(Map.of("authStyle", "1")).send(TestPipeline.get("a"));
        assertThat(provider.requests)
                .containsExactly(new Provider.Asked(
                        "/token",
                        "null",
                        "client_id=shop&client_secret=s%26cret&grant_type=client_credentials&scope=read+write"));
    }

    @Test
    void whereTheSecretGoesIsFoundOutAndKept() {
        provider.respond("/token", 401, "{\"error\": \"invalid_client\"}");
        TestPipeline filtered = filtered(Map.of());
        assertThat(filtered.send(TestPipeline.get("a")).status()).isEqualTo(500);
        assertThat(provider.requests.stream().map(Provider.Asked::authorization))
                .containsExactly(BASIC, "null");
        assertThat(filtered.forwarded).isEmpty();
        give("t1", 1);
        assertThat(filtered.send(TestPipeline.get("a")).status()).isEqualTo(200);
        clock.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(filtered.send(TestPipeline.get("a")).status()).isEqualTo(200);
        assertThat(provider.requests.stream().map(Provider.Asked::authorization))
                .containsExactly(BASIC, "null", BASIC, BASIC);
    }

    @Test
    void aProviderThatGivesNoTokenIsAnErrorAndIsAskedAgain() {
        provider.respond("/token", 200, "{}");
        TestPipeline filtered = filtered(Map.of("authStyle", "2"));
        var answer = filtered.send(TestPipeline.get("a"));
        assertThat(answer.status()).isEqualTo(500);
        assertThat(TestPipeline.text(answer)).isEqualTo("Internal Server Error");
        provider.respond("/token", 200, "access_token=t1&token_type=Bearer");
        assertThat(tokenOf(filtered, TestPipeline.get("a"))).isEqualTo("[Bearer t1]");
    }

    @Test
    void afterAFailureTheVeryNextRequestAsksAnew() {
        TestPipeline filtered = filtered(Map.of("authStyle", "2"));
        for (int i = 1; i <= 200; i++) {
            provider.respond("/token", 503, "");
            assertThat(filtered.send(TestPipeline.get("a")).status()).isEqualTo(500);
            assertThat(provider.requests).hasSize(i);
        }
    }

    @Test
    void pathsCanBeLeftOut() {
        TestPipeline filtered = filtered(Map.of("pathFilter", "^/private/"));
        assertThat(tokenOf(filtered, TestPipeline.get("public/a"))).isEqualTo("[]");
        give("t1", 3600);
        assertThat(tokenOf(filtered, TestPipeline.get("public/../private/a"))).isEqualTo("[Bearer t1]");
    }

    @Test
    void whatIsMissingIsNamedAndTheSecretIsNot() {
        assertThatExceptionOfType(InvalidComponentException.class)
                .isThrownBy(() -> filtered(Map.of("authStyle", "7", "tokenURL", "", "clientSecret", "s3cret")))
                .withMessageContainingAll("authStyle", "tokenURL")
                .satisfies(error -> assertThat(error.getMessage()).doesNotContain("s3cret"));
    }

    /** Runs something just before the time is read the next time. */
    private static final class InterruptedClock implements Scheduler {

        private final Scheduler clock;
        private @Nullable Runnable beforeNextReading;

        InterruptedClock(Scheduler clock) {
            this.clock = clock;
        }

        @Override
        public long now(TimeUnit unit) {
            Runnable first = beforeNextReading;
            beforeNextReading = null;
            if (first != null) {
                first.run();
            }
            return clock.now(unit);
        }

        @Override
        public Disposable schedule(Runnable task) {
            return clock.schedule(task);
        }

        @Override
        public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
            return clock.schedule(task, delay, unit);
        }

        @Override
        public Worker createWorker() {
            return clock.createWorker();
        }
    }
}
