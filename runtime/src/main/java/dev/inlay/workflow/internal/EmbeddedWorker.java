package dev.inlay.workflow.internal;

import reactor.core.publisher.Mono;

/** A worker in the process of the engine, which says beforehand what it can run. Thread-safe. */
public interface EmbeddedWorker extends Worker {

    boolean hasWorkflow(String name);

    boolean hasActivity(String name);

    /**
     * A step or an attempt is about to run again, because an instance has ended during it. That may be its own doing.
     *
     * @param work differs between all steps and attempts of all workflows
     * @return how often that has happened, if it has to wait
     */
    Mono<CrashCount> repeat(String work);

    /** The engine has this worker from now on. */
    void open();

    /** The workflow is not active in this instance any more. */
    void evict(String instanceId);

    void close();
}
