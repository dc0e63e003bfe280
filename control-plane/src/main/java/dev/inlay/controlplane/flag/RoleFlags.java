package dev.inlay.controlplane.flag;

import static dev.inlay.process.internal.flag.Flag.duration;
import static dev.inlay.process.internal.flag.Flag.number;
import static dev.inlay.process.internal.flag.Flag.text;
import static dev.inlay.process.internal.flag.Flag.texts;
import static dev.inlay.process.internal.flag.Flag.toggle;

import dev.inlay.process.internal.flag.Flag;
import java.util.List;

/** All flags of the programs of Dapr 1.18's control plane. */
final class RoleFlags {

    static final List<Flag> COMMON = List.of(
            text("log-level", "info", "Least severity of the lines written: debug, info, warn, error or fatal"),
            toggle("log-as-json", false, "Write log lines as JSON"),
            text("log-file", "", "File to write the log to; standard output by default"),
            toggle("enable-metrics", true, "Serve metrics for Prometheus"),
            text("metrics-port", "9090", "Port of the metrics"),
            text("metrics-listen-address", "0.0.0.0", "Address of the metrics"),
            number("healthz-port", 8080, "Port of /healthz"),
            text("healthz-listen-address", "", "Address of /healthz; all by default"),
            text("kubeconfig", "", "Kubeconfig file, for use outside of the cluster"));

    static final List<Flag> SENTRY = List.of(
            text("config", "daprsystem", "Path of a Configuration; in Kubernetes its name"),
            text(
                    "issuer-credentials",
                    "/var/run/secrets/dapr.io/credentials",
                    "Folder with the credentials of the issuer"),
            text("issuer-ca-filename", "ca.crt", "File with the trust anchors"),
            text("issuer-certificate-filename", "issuer.crt", "File with the certificate of the issuer"),
            text("issuer-key-filename", "issuer.key", "File with the private key of the issuer"),
            text("trust-domain", "localhost", "Trust domain of the control plane"),
            number("port", 50001, "Port to listen on"),
            text("listen-address", "", "Address to listen on; by default loopback, and all in a container"),
            text("mode", "standalone", "Mode: standalone or kubernetes"),
            toggle("jwt-enabled", false, "Issue JSON web tokens"),
            text("jwt-key-filename", "jwt.key", "File with the key that tokens are signed with"),
            text("jwks-filename", "jwks.json", "File with the keys that tokens are verified with"),
            text("jwt-issuer", "", "Issuer claim of tokens; none by default"),
            text("jwt-signing-algorithm", "RS256", "Signature algorithm of tokens; must match the key"),
            text("jwt-key-id", "", "Key id in tokens; the thumbprint of the key by default"),
            duration("jwt-ttl", "24h", "How long tokens are valid"),
            toggle("oidc-enabled", false, "Serve OpenID Connect discovery by HTTP"),
            number("oidc-server-listen-port", 9080, "Port of OpenID Connect discovery"),
            text("oidc-server-listen-address", "localhost", "Address of OpenID Connect discovery"),
            toggle("oidc-server-tls-enabled", true, "Serve OpenID Connect discovery by HTTPS"),
            text("oidc-server-tls-cert-file", "", "Certificate for OpenID Connect discovery"),
            text("oidc-server-tls-key-file", "", "Private key for OpenID Connect discovery"),
            text("oidc-jwks-uri", "", "URL of the keys in the discovery document; this server by default"),
            text("oidc-path-prefix", "", "Path prefix of OpenID Connect discovery"),
            texts("oidc-allowed-hosts", "Allowed Host headers for OpenID Connect discovery; any by default"),
            toggle("root-rotation", true, "Replace the root in phases, long before it expires"),
            duration("root-validity", "8760h", "How long a new root and issuer are valid"));

    static final List<Flag> OPERATOR = List.of(
            text("config", "daprsystem", "Name of the Configuration of the control plane"),
            text(
                    "watch-interval",
                    "0",
                    "Interval between checks for pods without a sidecar, such as 2m; once; 0 for never"),
            number(
                    "max-pod-restarts-per-minute",
                    20,
                    "Maximum number of pods without a sidecar that are deleted per minute"),
            toggle("disable-leader-election", false, "Run without leader election"),
            toggle("disable-service-reconciler", false, "Do not create services for applications"),
            text("watch-namespace", "", "Namespace to watch; all by default"),
            toggle("enable-argo-rollout-service-reconciler", false, "Also create services for Argo Rollouts"),
            toggle(
                    "watchdog-can-patch-pod-labels",
                    false,
                    "Label pods that have a sidecar, so that they are not checked again"),
            text("trust-anchors-file", "/var/run/secrets/dapr.io/tls/ca.crt", "File with the trust anchors"),
            number("port", 6500, "Port of the API for sidecars"),
            text("listen-address", "", "Address of the API for sidecars; all by default"),
            number("webhook-server-port", 19443, "Port of the webhook"),
            text("webhook-server-listen-address", "", "Address of the webhook; all by default"),
            duration("cache-sync-period", "0", "Interval between full resyncs of the informers; 0 for never"));

    static final List<Flag> INJECTOR = List.of(
            number("port", 4000, "Port of the webhook"),
            text("listen-address", "", "Address of the webhook; all by default"),
            toggle("scheduler-enabled", true, "Pass the addresses of the scheduler to sidecars"));

    private static final String NO_RAFT = "Accepted without effect, because there is no Raft";
    private static final String NO_API_LEVEL = "this flag will be removed in future releases";

    static final List<Flag> PLACEMENT = List.of(
            text("id", "dapr-placement-0", "Name of this replica"),
            texts(
                    "initial-cluster",
                    "Replicas as id=address. Kubernetes elects the leader of several ones; elsewhere it is the first"),
            toggle("inmem-store-enabled", true, NO_RAFT),
            text("raft-logstore-path", "", NO_RAFT),
            number("port", 50005, "Port of the API for sidecars"),
            text("listen-address", "", "Address of the API for sidecars; by default loopback, and all in a container"),
            toggle("tls-enabled", false, "Use mutual TLS, with a certificate from sentry"),
            toggle("metadata-enabled", false, "Serve the placement tables as /placement/state on the healthz port"),
            number("replicationFactor", 100, "Number of virtual nodes of a host in the hash ring"),
            duration("keepalive-time", "2s", "Interval between pings to sidecars, from 1s to 10s"),
            duration(
                    "keepalive-timeout",
                    "3s",
                    "How long a sidecar may take to answer a ping before it is removed, from 1s to 10s"),
            duration(
                    "disseminate-timeout",
                    "8s",
                    "How long a sidecar may take to follow a new table before it is removed"),
            duration(
                    "disseminate-coalesce-window",
                    "0s",
                    "How long to collect changes after a table was sent; 0 to send the next one at once"),
            text("trust-domain", "localhost", "Trust domain of the control plane"),
            text("trust-anchors-file", "/var/run/secrets/dapr.io/tls/ca.crt", "File with the trust anchors"),
            text("sentry-address", "", "Address of sentry; its service in this namespace by default"),
            text("mode", "standalone", "Mode: standalone or kubernetes"),
            number("max-api-level", 10, "").deprecated(NO_API_LEVEL),
            number("min-api-level", 0, "").deprecated(NO_API_LEVEL));

    static final List<Flag> DASHBOARD = List.of(
            text("mode", "standalone", "Mode: standalone or kubernetes"),
            number("port", 8081, "Port of the pages; for this machine only, except in Kubernetes and Docker Compose"),
            number("zipkin-port", 9411, "Port for spans in Zipkin's format and that of OpenTelemetry, as above"),
            text("runs-folder", "", "Folder in which inlay run registers applications; ~/.inlay/runs by default"),
            text(
                    "registration",
                    "",
                    "File by which inlay run finds this process, which then ends some seconds after the last run"),
            texts(
                    "compose-services",
                    "Services of Docker Compose to show instead of runs; their names are their app ids"),
            texts("compose-resources-path", "Folders with the manifests of these services"),
            text("compose-logs-folder", "", "Folder with a file NAME.log for each of these services"),
            text("compose-link-file", "/tmp/link", "File to write the link to that signs in, with these services"),
            text("actuator-url", "", "Actuator of one application to show instead of runs"),
            text("watch-namespace", "", "Namespace whose applications are shown in Kubernetes; all by default"),
            text("oidc-issuer-url", "", "OpenID Connect provider to sign in with, which the API server must trust"),
            text("oidc-client-id", "", "Client id of the dashboard at this provider"),
            text("oidc-scopes", "openid email groups", "Scopes to request from this provider"));

    private RoleFlags() {}
}
