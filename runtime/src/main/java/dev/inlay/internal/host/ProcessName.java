package dev.inlay.internal.host;

import java.util.Objects;
import reactor.core.scheduler.Schedulers;

/** How people are told which instance is meant: its host and its process id. Never blocks. Thread-safe. */
public final class ProcessName {

    private volatile String name = withProcess(Objects.toString(System.getenv("HOSTNAME"), "localhost"));

    public ProcessName() {
        // The name service can take seconds.
        Schedulers.boundedElastic().schedule(() -> name = withProcess(HostNames.current()));
    }

    private static String withProcess(String host) {
        return host + ":" + ProcessHandle.current().pid();
    }

    public String get() {
        return name;
    }
}
