package dev.inlay.spring.internal.job;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.internal.job.client.DeclaredJobs;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.spring.InlayProperties;
import dev.inlay.spring.internal.lifecycle.LifecyclePhases;
import dev.inlay.spring.internal.lifecycle.RunningLifecycle;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import reactor.core.publisher.Mono;

/**
 * Applies the schedules of {@link dev.inlay.job.Job @Job} methods when the application has started: one that fails before changes no
 * job, and jobs are not delivered yet. An application without such methods may have had some in its last version.
 */
public final class DeclaredJobsLifecycle implements RunningLifecycle, ApplicationListener<ApplicationStartedEvent> {

    /** A scheduler that is unavailable does not delay the start any longer; it gets the jobs later. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private final ObjectProvider<InlayRuntime> runtime;
    private final JobMethodKind methods;
    private final ApplicationContext context;
    private volatile @Nullable DeclaredJobs started;
    private volatile boolean running;

    public DeclaredJobsLifecycle(
            ObjectProvider<InlayRuntime> runtime, JobMethodKind methods, ApplicationContext context) {
        this.runtime = runtime;
        this.methods = methods;
        this.context = context;
    }

    @Override
    public void onApplicationEvent(ApplicationStartedEvent event) {
        if (event.getApplicationContext() == context) {
            runtime.ifAvailable(available -> {
                methods.configure(available);
                ClusterStatus cluster = ManagedRuntime.of(available).clusterStatus();
                // A command of another version must not replace the schedules of the instances that run the jobs.
                if (cluster == null
                        || context.getBean(InlayProperties.class).cluster().role()
                                != InlayProperties.Cluster.Role.CLIENT) {
                    apply(available.client(DeclaredJobs.class));
                }
            });
        }
    }

    private void apply(DeclaredJobs jobs) {
        started = jobs;
        Mono<Void> applied = jobs.declare(methods.declared());
        if (methods.declared().isEmpty()) {
            return;
        }
        try {
            applied.timeout(MAX_WAIT, Mono.empty(), TimeSource.system().scheduler())
                    .block();
        } catch (JobSchedulerException e) {
            throw new IllegalStateException(
                    "@Job or @Scheduled declares schedules for "
                            + methods.declared().keySet()
                            + ", but "
                            + (e.reason() == JobSchedulerException.Reason.NO_STORE
                                    ? e.getMessage()
                                    : "there is no scheduler (cure: set inlay.actors.scheduler-address)"),
                    e);
        }
    }

    /** Only marks the bean as running, so that Spring calls {@link #stop()}. */
    @Override
    public void start() {
        running = true;
    }

    @Override
    public void stop() {
        running = false;
        DeclaredJobs jobs = started;
        if (jobs != null) {
            jobs.stop();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return LifecyclePhases.SERVING;
    }
}
