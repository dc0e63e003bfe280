package dev.inlay.internal.workflow;

import dev.inlay.internal.call.CrashCounter;

/** A worker in the process of the engine, which says beforehand what it can run. Thread-safe. */
public interface EmbeddedWorker extends Worker {

    boolean hasWorkflow(String name);

    boolean hasActivity(String name);

    /** For the steps and attempts that run again, because an instance has ended during them. That may be their own doing. */
    CrashCounter crashes();

    /** The engine has this worker from now on. */
    void open();

    /** The workflow is not active in this instance any more. */
    void evict(String instanceId);

    void close();
}
