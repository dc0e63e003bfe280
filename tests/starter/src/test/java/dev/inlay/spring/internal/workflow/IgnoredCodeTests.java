package dev.inlay.spring.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Min;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/** The annotations and {@code catch} blocks of a workflow that would have no effect are found, and no others. */
class IgnoredCodeTests {

    @Retention(RetentionPolicy.RUNTIME)
    @RolesAllowed("manager")
    @interface ForManagers {}

    interface Approval {
        @ForManagers
        void approve();
    }

    @Transactional
    abstract static class Annotated implements Approval {
        @Signal
        abstract void add(@Min(1) int count, List<@Email String> receivers);

        @Cacheable("totals")
        abstract int total();

        @Scheduled(fixedRate = 1)
        abstract void poll();

        @Run
        @PermitAll
        abstract void run(@Nullable String note);
    }

    @Test
    void adviceAndConstraintsAreFoundWhereverTheyStand() {
        assertThat(new IgnoredAnnotations(new DefaultListableBeanFactory()).of(Annotated.class))
                .map(text -> text.substring(0, text.indexOf(" has no effect")))
                .containsExactly(
                        "@Cacheable on its method total",
                        "@Email on a parameter of its method add",
                        "@ForManagers on its method approve",
                        "@Min on a parameter of its method add",
                        "@Scheduled on its method poll",
                        "@Transactional on Annotated");
    }

    static class Declined extends Exception {}

    static class SoldOut extends WorkflowFailure {
        SoldOut() {
            super("sold out");
        }
    }

    @Activities
    interface Shop {
        void charge() throws Declined;

        void upload(String text) throws IOException;

        void reserve(Integer count);

        @Activity(noRetryFor = IllegalArgumentException.class)
        void ship(int count);
    }

    interface Child {
        @Run
        void run() throws TimeoutException;
    }

    static class Dead {
        String checked(Shop shop, WorkflowContext flow) {
            try {
                shop.charge();
                return flow.id();
            } catch (Declined e) {
                return "declined";
            } catch (ActivityFailure e) {
                return "failed";
            }
        }

        String others(Shop shop, Child child) {
            try {
                upload(shop);
                shop.reserve(1);
                child.run();
                return "done";
            } catch (IOException | SoldOut | TimeoutException | IllegalStateException e) {
                return "failed";
            }
        }

        private void upload(Shop shop) throws IOException {
            shop.upload("a");
        }
    }

    static class Alive {
        String cured(Shop shop) {
            try {
                shop.charge();
                return "done";
            } catch (Declined | ActivityFailure e) {
                return "declined";
            } catch (RuntimeException e) {
                return "failed";
            }
        }

        String thrownByOtherCode(Shop shop, BufferedReader text, Optional<Integer> count) {
            try {
                shop.upload(text.readLine());
                shop.ship(Integer.parseInt(text.readLine()));
                shop.reserve(count.orElseThrow());
                return "done";
            } catch (IOException e) {
                return "unreadable";
            } catch (IllegalArgumentException e) {
                return "invalid";
            } catch (NoSuchElementException e) {
                return "absent";
            }
        }

        String thrownHere(Shop shop, boolean isBlocked) {
            try {
                if (isBlocked) {
                    throw new Declined();
                }
                shop.charge();
                return "done";
            } catch (Declined e) {
                return "declined";
            }
        }

        String thrownByTheJvm(Shop shop, int parts) {
            try {
                shop.ship(10 / parts);
                return "done";
            } catch (ArithmeticException e) {
                return "no parts";
            }
        }
    }

    @Test
    void aCatchOfTheExceptionOfAStepIsFound() {
        assertThat(DeadCatches.of(Dead.class))
                .satisfiesExactly(
                        text -> assertThat(text)
                                .contains("Shop.charge", "catch (Declined | ActivityFailure e)")
                                .containsPattern("line [1-9]"),
                        text -> assertThat(text).contains("IOException", "Shop.upload"),
                        text -> assertThat(text).contains("catch (ActivityFailure e)", "is(SoldOut.class)"),
                        text -> assertThat(text).contains("Child.run", "TimeoutException | ChildWorkflowFailure"),
                        text -> assertThat(text).contains("IllegalStateException"));
    }

    @Test
    void aCatchThatCanRunIsAccepted() {
        assertThat(DeadCatches.of(Alive.class)).isEmpty();
    }
}
