package dev.inlay.internal.actor.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.message.InvokeRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Calls of actors and their results, in Java and as Dapr's SDKs for other languages send them. */
class ActorCallTests {

    private static final ActorKey ACTOR = new ActorKey("Calculator", "1");

    record Range(int from, int to) {}

    @Actor("Calculator")
    interface Calculator {
        int square(int number);

        Integer sum(List<Integer> numbers);

        String join(String first, int second, Range third);

        Mono<Range> between(Range range);

        Flux<Integer> numbers(Range range);

        Optional<String> nothing();

        void fail(String reason);

        byte[] reverse(byte[] bytes);

        Mono<String> reactiveThread();

        Mono<String> blockingThread();

        Mono<String> chain();

        default int double2(int number) {
            return 2 * square(number);
        }
    }

    @Actor("Calculator")
    static class CalculatorActor {

        public int square(int number) {
            return number * number;
        }

        public int sum(List<Integer> numbers) {
            return numbers.stream().mapToInt(Integer::intValue).sum();
        }

        public String join(String first, int second, Range third) {
            return first + second + third.to();
        }

        public Mono<Range> between(Range range) {
            return Mono.just(new Range(range.from() + 1, range.to() - 1));
        }

        public Flux<Integer> numbers(Range range) {
            return Flux.range(range.from(), range.to());
        }

        public void nothing() {}

        public Mono<Void> fail(String reason) {
            return Mono.error(new IllegalArgumentException(reason));
        }

        public byte[] reverse(byte[] bytes) {
            return new StringBuilder(new String(bytes, StandardCharsets.UTF_8))
                    .reverse()
                    .toString()
                    .getBytes(StandardCharsets.UTF_8);
        }

        public Mono<String> reactiveThread() {
            return Mono.just(Thread.currentThread().getName());
        }

        public String blockingThread() {
            assertThat(Schedulers.isInNonBlockingThread()).isFalse();
            return Thread.currentThread().getName();
        }

        public Mono<String> chain() {
            return Mono.empty();
        }
    }

    private final LocalActors actors = new LocalActors(CalculatorActor.class);
    private final Calculator calculator = actors.client.proxy(Calculator.class, "1");

    @Test
    void anInterfaceCallsTheMethodsOfAnActorWithValuesAndPublishers() {
        assertThat(calculator.square(7)).isEqualTo(49);
        assertThat(calculator.double2(7)).isEqualTo(98);
        assertThat(calculator.sum(List.of(1, 2, 3))).isEqualTo(6);
        assertThat(calculator.join("a", 1, new Range(2, 3))).isEqualTo("a13");
        assertThat(calculator.between(new Range(1, 4)).block(LocalActors.LIMIT)).isEqualTo(new Range(2, 3));
        assertThat(calculator.numbers(new Range(2, 3)).collectList().block(LocalActors.LIMIT))
                .containsExactly(2, 3, 4);
        assertThat(calculator.nothing()).isEmpty();
        assertThat(calculator.reverse("abc".getBytes(StandardCharsets.UTF_8)))
                .asString()
                .isEqualTo("cba");
    }

    @Test
    void aFailureReachesTheCallerWithMessageAndKind() {
        assertThatThrownBy(() -> calculator.fail("the number is odd"))
                .isInstanceOfSatisfying(ActorMethodException.class, failure -> {
                    assertThat(failure.reason()).isEqualTo("the number is odd");
                    assertThat(failure.errorCode()).isEqualTo("IllegalArgumentException");
                })
                .hasMessage("the method fail of the actor Calculator/1 failed: the number is odd");
    }

    @Test
    void actorsCanBeCalledWithoutAnInterface() {
        assertThat(actors.client.blocking().invoke(ACTOR, "square", 7, Integer.class))
                .isEqualTo(49);
        assertThat(actors.client
                        .invoke(ACTOR, "numbers", new Range(1, 2), new TypeRef<List<Integer>>() {})
                        .block(LocalActors.LIMIT))
                .containsExactly(1, 2);
        assertThatThrownBy(() -> actors.client.blocking().invoke(ACTOR, "cube", 7, Integer.class))
                .hasMessage("could not call the method cube of the actor Calculator/1: the actor has no such method"
                        + " (cure: check that the actor's class has a public method of this name)");
    }

    @Test
    void theHostKnowsTheMethodsOfItsTypes() {
        assertThat(actors.host().hasMethod("Calculator", "square")).isTrue();
        assertThat(actors.host().hasMethod("Calculator", "cube")).isFalse();
        assertThat(actors.host().hasMethod("Other", "square")).isFalse();
    }

    @Test
    void callsOfOtherLanguagesAreUnderstood() {
        assertThat(actors.call(ACTOR, "square", "7")).isEqualTo("49");
        assertThat(actors.call(ACTOR, "between", "{\"from\":1,\"to\":4}")).isEqualTo("{\"from\":2,\"to\":3}");
        assertThat(actors.call(ACTOR, "fail", "\"odd\""))
                .isEqualTo(
                        "error from actor service: (500) {\"errorCode\":\"IllegalArgumentException\",\"message\":\"odd\"}");
    }

    @Test
    void theArgumentsOfTheJavaScriptSdkAreAList() {
        assertThat(actors.call(ACTOR, "square", "[7]")).isEqualTo("49");
        assertThat(actors.call(ACTOR, "sum", "[[1,2]]")).isEqualTo("3");
        assertThat(actors.call(ACTOR, "join", "[\"a\", 1, {\"from\":2,\"to\":3}]"))
                .isEqualTo("\"a13\"");
    }

    @Test
    void noResultIsNullForTheHttpApiAndNothingForTheOthers() {
        assertThat(actors.call(ACTOR, "nothing", "")).isEqualTo("");
        assertThat(actors.call(ACTOR, "nothing", "", "Dapr-API-Call", "true")).isEqualTo("null");
    }

    @Test
    void wrongArgumentsAreExplained() {
        assertThat(actors.call(ACTOR, "square", "")).contains("ERR_BAD_REQUEST", "square", "missing (expected: int)");
        assertThat(actors.call(ACTOR, "join", "[1]")).contains("the list has 1 values instead of 3");
        assertThat(actors.call(ACTOR, "between", "\"x\"")).contains("the argument of the method between is wrong");
    }

    @Test
    void reactiveMethodsRunOnTheThreadOfTheCallerAndOthersWhereTheyMayBlock() {
        Mono<String> reactive = calculator.reactiveThread().subscribeOn(Schedulers.parallel());
        assertThat(reactive.block(LocalActors.LIMIT)).startsWith("parallel-");
        Mono<String> blocking = calculator.blockingThread().subscribeOn(Schedulers.parallel());
        assertThat(blocking.block(LocalActors.LIMIT)).startsWith("boundedElastic-");
    }

    @Test
    void aValueCannotBeAwaitedOnAnEventLoop() {
        Mono<Integer> call = Mono.fromSupplier(() -> calculator.square(7)).subscribeOn(Schedulers.parallel());
        assertThatThrownBy(() -> call.block(LocalActors.LIMIT))
                .hasMessageContaining("a call of the actor Calculator/1 that blocks on thread")
                .hasMessageContaining("use methods that return a Mono");
    }

    @Actor("Relay")
    static class RelayActor {
        private final Calculator calculator;

        RelayActor(Calculator calculator) {
            this.calculator = calculator;
        }

        public int squareByValue(int number) {
            return calculator.square(number);
        }

        public Mono<Range> reactively() {
            return calculator.between(new Range(1, 4));
        }
    }

    @Test
    void callsThatAnActorMakesBelongToTheChainOfItsOwnCall() {
        LocalActors relays = new LocalActors(parameter -> calculator, RelayActor.class);
        for (String method : List.of("squareByValue", "reactively")) {
            relays.call(new ActorKey("Relay", "1"), method, "7", "Dapr-Reentrancy-Id", "chain-1");
            InvokeRequest last = actors.requests.get(actors.requests.size() - 1);
            assertThat(last.headers().first("Dapr-Reentrancy-Id")).as(method).isEqualTo("chain-1");
        }
        calculator.square(7);
        assertThat(actors.requests.get(actors.requests.size() - 1).headers().contains("Dapr-Reentrancy-Id"))
                .isFalse();
    }

    @Test
    void resultsOfTheJavaScriptSdkAreUnderstood() {
        byte[] text = "tea, milk".getBytes(StandardCharsets.UTF_8);
        assertThat(Results.<String>read(text, String.class, JsonCodec.standard()))
                .isEqualTo("tea, milk");
        byte[] undefined = "undefined".getBytes(StandardCharsets.UTF_8);
        assertThat(Results.<Map<?, ?>>read(undefined, Map.class, JsonCodec.standard()))
                .isNull();
    }

    @Test
    void theFailureOfAnotherInstanceHasNoneOfDaprsPhrases() {
        String remote = "error invoke actor method: rpc error: code = Internal desc = error invoke actor method: ";
        Map.of(
                        "error saving actor transaction state: disk full",
                        "could not call the method count of the actor Calculator/1: its state could not be saved: disk full",
                        "remote actor moved",
                        "could not call the method count of the actor Calculator/1: it is moving to another instance (cure: retry the call)",
                        "error from actor service: (500) out of paper",
                        "the method count of the actor Calculator/1 failed: out of paper")
                .forEach((reason, message) -> {
                    Throwable peer = new IllegalStateException("the call to the other instance");
                    InlayException failure = new InlayException(ActorError.INVOKE, remote + reason, peer);

                    assertThat(new ActorFailures(JsonCodec.standard()).of(ACTOR, "count", failure))
                            .hasMessage(message)
                            .hasCause(peer)
                            .isInstanceOfSatisfying(
                                    InlayException.class,
                                    error -> assertThat(error.wireMessage()).isEqualTo(remote + reason));
                });
    }

    @Test
    void aCallOfAnUnknownTypeNamesTheCure() {
        ActorKey actor = new ActorKey("Acount", "1");
        assertThat(new ActorFailures(JsonCodec.standard())
                        .of(actor, "count", InlayException.of(ActorError.NO_ADDRESS, actor)))
                .hasMessage("could not call the method count of the actor Acount/1: no running instance hosts its type"
                        + " (cure: check that the type is the name in @Actor of the actor's class, and that an application"
                        + " with that class is running)")
                .isInstanceOfSatisfying(
                        InlayException.class, error -> assertThat(error.code()).isEqualTo(ActorError.NO_ADDRESS));
    }
}
