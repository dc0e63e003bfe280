package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.AppControl;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The buttons that stop an application on this machine and start it again. */
final class ControlForm {

    static final String PATH = "/control";

    private static final Logger LOG = LoggerFactory.getLogger(ControlForm.class);

    private ControlForm() {}

    /** Returns to the page of the application, which shows what happens. */
    static Mono<Object> submit(PageParameters form) {
        return Mono.fromCallable(() -> request(form))
                .onErrorResume(
                        IOException.class,
                        error -> Mono.just(new Message("Not done", String.valueOf(error.getMessage()))))
                .subscribeOn(Schedulers.boundedElastic());
    }

    private static Object request(PageParameters form) throws IOException {
        AppControl control = form.viewer().control();
        if (control == null) {
            throw new IOException("Applications of a cluster are stopped and started by Kubernetes.");
        }
        String appId = form.raw("id");
        boolean isStop = form.text("action").equals("stop");
        control.request(isStop ? AppControl.Action.STOP : AppControl.Action.RESTART, appId);
        LOG.info("{} '{}', as asked for on the dashboard", isStop ? "Stopping" : "Starting", appId);
        return "/applications/" + Links.encode(appId);
    }
}
