package dev.inlay.dashboard.internal.page;

import io.netty.handler.codec.http.HttpMethod;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Retries or discards one failed trigger of an application, or all, for the pages of release 29c4e4d7. Today's use {@link JobForm}. */
record FailedTriggerForm(ApplicationApi api) {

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
        return Mono.defer(() -> api.send(
                        form.viewer(),
                        app,
                        action.equals("retry") ? HttpMethod.POST : HttpMethod.DELETE,
                        FailedTriggers.PATH + (id.isEmpty() ? "" : "/" + Links.segment(id)),
                        null))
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
        return new Message("The failed triggers remain", why);
    }
}
