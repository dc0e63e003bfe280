package dev.inlay.internal.actor.typed;

import static dev.inlay.internal.actor.typed.LocalActors.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodException;
import dev.inlay.actor.ActorState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Methods of actors and of their proxies can return futures. */
class ActorFutureTests {

    private static final ActorKey ACTOR = new ActorKey("Shop", "1");

    record Item(String name) {}

    /** The actor says when it has been called, and the test when it has the price. */
    record Supplier(CompletableFuture<Void> asked, CompletableFuture<Integer> price) {}

    @Actor("Shop")
    interface Shop {

        CompletableFuture<Integer> buy();

        CompletionStage<List<Item>> items();

        Future<Item> task();

        CompletableFuture<Void> nothing();
    }

    @Actor("Shop")
    static class ShopActor {

        private final ActorState<Integer> total;
        private final Supplier supplier;

        ShopActor(ActorState<Integer> total, Supplier supplier) {
            this.total = total;
            this.supplier = supplier;
        }

        public CompletableFuture<Integer> buy() {
            total.set(1);
            CompletableFuture<Integer> result =
                    supplier.price().thenApply(price -> total.update(0, sum -> sum + price));
            supplier.asked().complete(null);
            return result;
        }

        public CompletionStage<List<Item>> items() {
            return CompletableFuture.completedStage(List.of(new Item("tea")));
        }

        public Future<Item> task() {
            FutureTask<Item> task = new FutureTask<>(() -> new Item("milk"));
            task.run();
            return task;
        }

        public CompletableFuture<Void> nothing() {
            return CompletableFuture.runAsync(() -> {});
        }
    }

    private final Supplier supplier = new Supplier(new CompletableFuture<>(), new CompletableFuture<>());
    private final LocalActors actors = new LocalActors(parameter -> supplier, ShopActor.class);
    private final Shop shop = actors.client.proxy(Shop.class, "1");

    @Test
    void aCallEndsWhenItsFutureCompletesAndSavesWhatThatHasChanged() {
        CompletableFuture<Integer> call = shop.buy();
        assertThat(supplier.asked()).succeedsWithin(LIMIT);
        assertThat(call).isNotDone();

        supplier.price().complete(3);

        assertThat(call).succeedsWithin(LIMIT).isEqualTo(4);
        assertThat(actors.state(ACTOR)).containsValue("4");
    }

    @Test
    void aFutureThatFailsFailsTheCallAndChangesNothing() {
        supplier.price().completeExceptionally(new StackOverflowError());

        assertThat(shop.buy())
                .failsWithin(LIMIT)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        ActorMethodException.class,
                        failure -> assertThat(failure.errorCode()).isEqualTo("StackOverflowError"));
        assertThat(actors.state(ACTOR)).isEmpty();
    }

    @Test
    void everyKindOfFutureHasItsValue() {
        assertThat(shop.items()).succeedsWithin(LIMIT).isEqualTo(List.of(new Item("tea")));
        assertThat(shop.task()).succeedsWithin(LIMIT).isEqualTo(new Item("milk"));
        assertThat(shop.nothing()).succeedsWithin(LIMIT).isNull();
    }
}
