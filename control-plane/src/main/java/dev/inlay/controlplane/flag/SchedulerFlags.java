package dev.inlay.controlplane.flag;

import static dev.inlay.process.internal.flag.Flag.number;
import static dev.inlay.process.internal.flag.Flag.text;
import static dev.inlay.process.internal.flag.Flag.texts;
import static dev.inlay.process.internal.flag.Flag.toggle;

import dev.inlay.process.internal.flag.Flag;
import java.util.List;

/** The flags of Dapr 1.19's scheduler. Those of its etcd are accepted, so that its charts and scripts work. */
final class SchedulerFlags {

    private static final String NO_ETCD = "Accepted without effect: jobs are kept in a database, see --database-url";

    private static final String NO_PLACEMENT = "Accepted without effect: only the placement service assigns actors";

    static final List<Flag> ALL = List.of(
            text("id", "dapr-scheduler-server-0", "Name of this replica"),
            number("port", 50006, "Port of the API for sidecars"),
            text("listen-address", "", "Address of the API for sidecars; by default loopback, and all in a container"),
            text(
                    "override-broadcast-host-port",
                    "",
                    "Host and port by which sidecars reach this replica; by default the address of this machine"),
            text(
                    "database-url",
                    "",
                    "JDBC URL of the database, such as jdbc:postgresql://host/database; by default a SQLite file in"
                            + " --etcd-data-dir"),
            text("etcd-data-dir", "./data", "Folder of the SQLite file"),
            toggle("tls-enabled", false, "Use mutual TLS, with a certificate from sentry"),
            text("trust-domain", "localhost", "Trust domain of the control plane"),
            text("trust-anchors-file", "/var/run/secrets/dapr.io/tls/ca.crt", "File with the trust anchors"),
            text("sentry-address", "", "Address of sentry; its service in this namespace by default"),
            text("mode", "standalone", "Mode: standalone or kubernetes"),
            number("workers", 2048, "Accepted without effect: no thread waits for the result of a trigger"),
            text("identity-directory-write", "", "Accepted without effect: the certificate is not written to files"),
            toggle("placement-enabled", false, "Refused: only the placement service assigns actors"),
            text("placement-disseminate-timeout", "8s", NO_PLACEMENT),
            text("placement-disseminate-coalesce-window", "0s", NO_PLACEMENT),
            toggle("etcd-embed", true, NO_ETCD),
            texts("etcd-initial-cluster", NO_ETCD),
            number("etcd-client-port", 2379, NO_ETCD),
            text("etcd-client-listen-address", "localhost", NO_ETCD),
            text("etcd-space-quota", "9.2E", NO_ETCD),
            text("etcd-compaction-mode", "revision", NO_ETCD),
            text("etcd-compaction-retention", "1000000", NO_ETCD),
            number("etcd-snapshot-count", 100_000, NO_ETCD),
            number("etcd-max-snapshots", 10, NO_ETCD),
            number("etcd-max-wals", 10, NO_ETCD),
            number("etcd-backend-batch-limit", 10_000, NO_ETCD),
            text("etcd-backend-batch-interval", "100ms", NO_ETCD),
            number("etcd-max-txn-ops", 10_000, NO_ETCD),
            number("etcd-experimental-bootstrap-defrag-threshold-megabytes", 100, NO_ETCD),
            toggle("etcd-initial-election-tick-advance", false, NO_ETCD),
            text("etcd-metrics", "basic", NO_ETCD),
            texts("etcd-client-endpoints", NO_ETCD),
            text("etcd-client-username", "", NO_ETCD),
            text("etcd-client-password", "", NO_ETCD));

    private SchedulerFlags() {}
}
