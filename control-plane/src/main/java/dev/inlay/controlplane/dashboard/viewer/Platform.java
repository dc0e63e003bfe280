package dev.inlay.controlplane.dashboard.viewer;

import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.viewer.Access;
import java.net.InetSocketAddress;
import java.util.List;

/** Where the applications run: on a developer's machine or in a cluster. */
public interface Platform extends AutoCloseable {

    /** Begins to observe the applications. */
    void start();

    /** The running instances, in the order of their app ids. May block. */
    List<Instance> instances();

    /** The namespace of an application that has sent something; empty on a developer's machine. */
    String namespaceOf(InetSocketAddress sender);

    /** The namespace of what comes from nobody known. Only who may see all namespaces sees it. */
    String unknownNamespace();

    /** Reads new log lines if they are collected. Called twice a second; may block. */
    void readLogs();

    /** Decides who may use the dashboard. */
    Access access();

    @Override
    void close();
}
