package dev.inlay.controlplane.dashboard.page;

import dev.inlay.controlplane.dashboard.instance.Fleet;
import dev.inlay.controlplane.dashboard.instance.InstanceState;
import io.netty.handler.codec.http.HttpMethod;
import java.util.Comparator;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Retries or discards one failed trigger of an application, or all. */
record FailedTriggerForm(Fleet fleet, RuntimeReader runtimes) {

    static final String PATH = "/failed-triggers";

    private static final Logger LOG = LoggerFactory.getLogger(FailedTriggerForm.class);

    /** See {@link Form.Action}. */
    Mono<Object> submit(Parameters form) {
        String app = form.raw("app");
        String id = form.text("id");
        String action = form.text("action");
        if (!action.equals("retry") && !action.equals("discard")) {
            return Mono.just(unchanged("The form has no action (expected: retry or discard)."));
        }
        return Mono.justOrEmpty(fleet.states(form.viewer()::sees).stream()
                        .filter(state -> state.instance().appId().equals(app))
                        .min(Comparator.comparing(InstanceState::health)))
                .switchIfEmpty(Mono.error(() -> new IllegalStateException("'" + app + "' is not running.")))
                .flatMap(state -> runtimes.send(
                        action.equals("retry") ? HttpMethod.POST : HttpMethod.DELETE,
                        form.viewer(),
                        state.instance(),
                        FailedTriggers.PATH + (id.isEmpty() ? "" : "/" + Links.segment(id))))
                .<Object>map(answer -> {
                    LOG.info(
                            "{} asked on the dashboard to {} {} failed triggers of {}",
                            form.viewer().name(),
                            action,
                            answer.path("triggers").asLong(),
                            app);
                    return "/applications/" + Links.encode(app);
                })
                .onErrorResume(error -> Mono.just(unchanged(String.valueOf(error.getMessage()))));
    }

    private static Object unchanged(String why) {
        return Map.of("title", "The failed triggers remain", "text", why);
    }
}
