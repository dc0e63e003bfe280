package dev.inlay.background;

import dev.inlay.InlayRuntime;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorKey;
import dev.inlay.binding.BindingEvent;
import dev.inlay.internal.binding.BindingRegistry;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** The ways to have a method of {@link Work} called in the background. */
enum Kind {
    JOB,
    TASK,
    REMINDER,
    LISTENER,
    BINDING,
    ACTIVITY;

    boolean has(String method) {
        return this != ACTIVITY || !method.equals("flux");
    }

    void submit(BeanFactory app, String method, String id) {
        switch (this) {
            case JOB ->
                app.getBean(JobClient.class)
                        .blocking()
                        .schedule(method + "-" + id, JobOptions.after(Duration.ZERO), id);
            case TASK ->
                app.getBean(JobClient.class)
                        .blocking()
                        .enqueue(
                                Tasks.class,
                                tasks -> ReflectionUtils.invokeMethod(
                                        ClassUtils.getMethod(Tasks.class, method, String.class), tasks, id));
            case REMINDER ->
                app.getBean(ActorClient.class)
                        .blocking()
                        .invoke(new ActorKey("Clerk", id), "remind", method, String.class);
            case LISTENER ->
                app.getBean(PublishClient.class)
                        .blocking()
                        .publish("pubsub", method, id, PublishOptions.DEFAULT.withMetadata("cloudevent.id", id));
            case BINDING ->
                app.getBean(InlayRuntime.class)
                        .client(BindingRegistry.class)
                        .deliver(
                                method.toLowerCase(Locale.ROOT),
                                new BindingEvent(id.getBytes(StandardCharsets.UTF_8), Map.of()))
                        .retry(1)
                        .onErrorComplete()
                        .subscribe();
            case ACTIVITY ->
                app.getBean(WorkflowClient.class)
                        .blocking()
                        .start(Office.Errand.class, StartOptions.withRandomId(), errand -> errand.run(method, id));
        }
    }
}
