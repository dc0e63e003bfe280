package dev.inlay.services.llm;

import static dev.inlay.conversation.ConversationMessage.user;
import static dev.inlay.services.llm.ScriptedService.KEY;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.conversation.ConversationRequest;
import dev.inlay.conversation.ConversationResponse;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.conversation.RejectedPromptException;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.time.TimeSource;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class ModelFaultTests {

    private static final String PROMPT = "confidential";
    private static final ConversationRequest REQUEST = ConversationRequest.of(user(PROMPT));

    @Nested
    class OpenAi extends Faults {
        OpenAi() {
            super("openai");
        }
    }

    @Nested
    class Anthropic extends Faults {
        Anthropic() {
            super("anthropic");
        }
    }

    abstract static class Faults {

        private final ScriptedService service = new ScriptedService();
        private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        private final LanguageModel model;

        Faults(String type) {
            model = service.model(type, TimeSource.of(clock));
        }

        @AfterEach
        void stop() {
            service.close();
        }

        private static void until(Callable<Boolean> condition) {
            Awaitility.await()
                    .pollInterval(Duration.ofMillis(5))
                    .atMost(Calls.TIMEOUT)
                    .until(condition);
        }

        private CompletableFuture<ConversationResponse> start() {
            return Calls.nonBlocking(model.converse(REQUEST)).toFuture();
        }

        /** Each attempt schedules its timeout, and then the pause. */
        private void awaitPause(int number) {
            until(() -> clock.getScheduledTaskCount() == 2L * number);
        }

        private CompletableFuture<ConversationResponse> startAndSkipTwoPauses() {
            CompletableFuture<ConversationResponse> call = start();
            for (int pause = 1; pause <= 2; pause++) {
                awaitPause(pause);
                clock.advanceTimeBy(Duration.ofSeconds(1));
            }
            return call;
        }

        private static void assertIsFitForLogs(Throwable failure, String message) {
            assertThat(failure).isNotInstanceOf(RejectedPromptException.class).hasMessageContaining(message);
            StringWriter trace = new StringWriter();
            failure.printStackTrace(new PrintWriter(trace));
            assertThat(trace.toString()).doesNotContain(PROMPT, KEY);
        }

        @ParameterizedTest
        @CsvSource({"Retry-After, 30", "retry-after-ms, 30000", "Retry-After, 'Thu, 01 Jan 1970 00:00:30 GMT'"})
        void a_rate_limit_is_retried_when_the_service_says(String header, String value) {
            service.respond(429, "{}", header, value);
            CompletableFuture<ConversationResponse> call = start();
            awaitPause(1);

            clock.advanceTimeBy(Duration.ofMillis(29_999));
            assertThat(clock.getScheduledTaskCount()).isEqualTo(2);
            clock.advanceTimeBy(Duration.ofMillis(1));

            assertThat(result(Mono.fromFuture(call)).text()).isEqualTo("Hello");
            assertThat(service.requests())
                    .extracting(ScriptedService.Request::text)
                    .containsExactly(service.last().text(), service.last().text());
        }

        @Test
        void the_service_can_ask_for_a_retry_and_forbid_one() {
            service.respond(400, "{}", "x-should-retry", "true", "Retry-After", "1")
                    .respond(500, "{}", "x-should-retry", "false");
            CompletableFuture<ConversationResponse> call = start();
            awaitPause(1);
            clock.advanceTimeBy(Duration.ofSeconds(1));

            assertThat(failureOf(Mono.fromFuture(call))).hasMessageContaining("status 500");
            assertThat(service.requests()).hasSize(2);
        }

        @Test
        void an_overload_and_a_broken_connection_are_retried() {
            service.respond(529, "overloaded").disconnect();

            assertThat(result(Mono.fromFuture(startAndSkipTwoPauses())).text()).isEqualTo("Hello");
        }

        @Test
        void the_third_failure_ends_the_call_and_quotes_nothing() {
            IntStream.range(0, 3).forEach(attempt -> service.respond(500, PROMPT + KEY));

            assertIsFitForLogs(failureOf(Mono.fromFuture(startAndSkipTwoPauses())), "status 500");
            assertThat(service.requests()).hasSize(3);
        }

        @Test
        void a_pause_of_more_than_a_minute_is_left_to_the_caller() {
            service.respond(429, PROMPT, "Retry-After", "3600");

            assertIsFitForLogs(failureOf(model.converse(REQUEST)), "retry in 3600s");
        }

        @ParameterizedTest
        @ValueSource(strings = {PROMPT, "", "{\"error\": \"" + PROMPT + "\"}"})
        void a_response_without_an_answer_fails_and_is_not_quoted(String body) {
            service.respond(200, body);

            assertIsFitForLogs(failureOf(model.converse(REQUEST)), "has sent no answer");
        }

        @ParameterizedTest
        @CsvSource({
            "429, insufficient_quota, insufficient_quota",
            "402, no credit, no credit",
            "400, too long, too long",
            "401, wrong, check the field key",
            "404, no model, check the fields model and endpoint",
            "307, moved, a redirect"
        })
        void what_no_retry_cures_is_a_rejection_without_the_key(int status, String body, String message) {
            service.respond(status, body + " " + KEY, "Location", service.url() + "/elsewhere");

            assertThat(failureOf(model.converse(REQUEST)))
                    .isInstanceOf(RejectedPromptException.class)
                    .hasMessageContaining(message)
                    .hasMessageNotContaining(KEY);
            assertThat(service.requests()).hasSize(1);
        }

        @Test
        void an_endless_response_is_cut_off() {
            service.stall(Flux.just("x".repeat(1 << 16)).repeat());

            assertThat(failureOf(model.converse(REQUEST))).hasMessageContaining("more than 8388608 bytes");
            until(() -> service.abandoned() == 1);
        }

        @Test
        void a_cancellation_closes_the_connection_before_and_within_a_response() {
            service.stall(Flux.empty()).stall(Flux.just("{"));
            List<CompletableFuture<ConversationResponse>> calls = List.of(start(), start());
            until(() -> service.requests().size() == 2);

            calls.forEach(call -> call.cancel(false));

            until(() -> service.abandoned() == 2);
        }

        @Test
        void a_cancellation_ends_the_retries() {
            service.respond(429, "{}", "Retry-After", "1");
            CompletableFuture<ConversationResponse> call = start();
            awaitPause(1);

            call.cancel(false);
            clock.advanceTimeBy(Duration.ofMinutes(1));

            assertThat(clock.getScheduledTaskCount()).isEqualTo(2);
        }

        @Test
        void a_silent_service_gets_ten_minutes() {
            service.stall(Flux.empty());
            CompletableFuture<ConversationResponse> call = start();
            until(() -> service.requests().size() == 1);

            clock.advanceTimeBy(Duration.ofMinutes(10));

            assertIsFitForLogs(failureOf(Mono.fromFuture(call)), "within 10 minutes");
        }

        @Test
        void requests_beyond_128_wait_those_beyond_1000_more_fail_and_closing_ends_all() {
            IntStream.range(0, 128).forEach(request -> service.stall(Flux.empty()));
            List<CompletableFuture<ConversationResponse>> calls = Stream.generate(
                            () -> model.converse(REQUEST).toFuture())
                    .limit(1_128)
                    .toList();
            until(() -> service.requests().size() == 128);

            assertThat(failureOf(model.converse(REQUEST))).isInstanceOf(RejectedExecutionException.class);
            await(model.close());

            until(() -> calls.stream().allMatch(CompletableFuture::isCompletedExceptionally));
            assertThat(service.requests()).hasSize(128);
        }
    }
}
