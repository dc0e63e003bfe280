package dev.inlay.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.spring.internal.call.BackgroundMethods;
import jakarta.validation.ConstraintViolationException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.security.core.AuthenticationException;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Spring's annotations and return types mean what they mean in a direct call. */
class AdviceTests extends BackgroundContract {

    /** All at once, because the retry of a reminder takes seconds. */
    @Test
    void a_failure_is_retried_however_the_method_reports_it() {
        Map<String, Script> scripts = new HashMap<>();
        for (Kind kind : Kind.values()) {
            for (String method : List.of("plain", "async", "asyncFuture", "future", "mono", "flux")) {
                if (kind.has(method)) {
                    scripts.put(kind + " " + method, submit(kind, standard, method, Script::failOnce));
                }
            }
        }

        scripts.forEach((name, script) ->
                await(name).pollDelay(Duration.ZERO).atMost(LIMIT).until(() -> script.runs.get() == 2));
    }

    @ParameterizedTest
    @EnumSource
    void an_async_method_runs_on_its_executor_in_its_transaction(Kind kind) {
        CompletableFuture<String> seen = new CompletableFuture<>();

        submit(
                kind,
                standard,
                "async",
                script -> seen.complete(Thread.currentThread().getName() + " "
                        + TransactionSynchronizationManager.isActualTransactionActive()));

        assertThat(seen).succeedsWithin(LIMIT).isEqualTo("mail-1 true");
    }

    @Test
    void a_direct_call_of_an_async_method_still_returns_at_once() {
        Script script = new Script(waiting -> end.await(LIMIT.toSeconds(), TimeUnit.SECONDS));

        standard.getBean(Office.Desk.class).async(script.id);

        assertThat(script.returned).isNotDone();
        end.countDown();
        awaitReturn(script);
    }

    @ParameterizedTest
    @EnumSource
    void each_retry_of_spring_has_its_own_transaction(Kind kind) {
        Script retried = submit(kind, standard, "retried", script -> {
            note(standard, script);
            script.failOnce();
        });

        awaitReturn(retried);
        assertThat(retried.failure).isNotDone();
        assertThat(retried.runs).hasValue(2);
        assertThat(notes(standard, retried)).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void a_cached_result_replaces_the_call(Kind kind) {
        Script script = new Script(nothing -> {});
        assertThat(standard.getBean(Office.Desk.class).cached(script.id)).isEqualTo(script.id);

        kind.submit(standard, "cached", script.id);

        until(() -> script.calls.get() == 2);
        assertThat(script.runs).hasValue(1);
    }

    @ParameterizedTest
    @EnumSource
    void authorization_and_validation_apply(Kind kind) {
        assertThat(submit(kind, standard, "secured", script -> {}).failure)
                .succeedsWithin(LIMIT)
                .isInstanceOf(AuthenticationException.class);
        assertThat(submit(kind, standard, "validated", script -> {}).failure)
                .succeedsWithin(LIMIT)
                .isInstanceOf(ConstraintViolationException.class);
    }

    @ParameterizedTest
    @CsvSource({"hidden, is private", "fixed, is final", "shared, no proxy applies its @Transactional"})
    void a_method_that_its_proxy_cannot_intercept_is_refused(String name, String problem) throws NoSuchMethodException {
        Class<?> proxy = new ProxyFactory(new Unreachable()).getProxy().getClass();
        Method method = Unreachable.class.getDeclaredMethod(name);

        assertThatThrownBy(() -> BackgroundMethods.of(standard).check(proxy, method, IllegalStateException::new))
                .hasMessageContaining(problem);
    }

    static class Unreachable {
        private void hidden() {}

        final void fixed() {
            hidden();
        }

        @Transactional
        static void shared() {}
    }

    @Test
    void a_direct_call_of_a_durable_method_is_an_ordinary_call() {
        Script script = new Script(Script::failOnce);

        assertThatThrownBy(() -> standard.getBean(Tasks.class).plain(script.id)).hasMessage("not yet");
    }
}
