package dev.inlay.sidecar;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.AppOptions;
import dev.inlay.internal.app.AppOptions.HealthCheck;
import dev.inlay.internal.app.AppOptions.Protocol;
import dev.inlay.internal.app.InitEndpoint;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.operator.ControlPlaneOptions;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.process.internal.flag.ParsedFlags;
import dev.inlay.sidecar.life.ShutdownLimits;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and checks the options of the sidecar from flags and environment variables. Error messages and the order of the checks
 * are those of Dapr.
 */
final class SidecarOptionsReader {

    private static final Logger LOG = LoggerFactory.getLogger(SidecarOptionsReader.class);

    private static final Duration DEFAULT_GRACE_PERIOD = Duration.ofSeconds(5);
    private static final Duration DEFAULT_PROBE_INTERVAL = Duration.ofSeconds(5);
    private static final Duration DEFAULT_PROBE_TIMEOUT = Duration.ofMillis(500);
    private static final int DEFAULT_THRESHOLD = 3;
    private static final Duration DEFAULT_RELOAD_PERIOD = Duration.ofSeconds(60);

    /** The lifecycle limits the time for a shutdown, so the internal port needs no limit. */
    private static final Duration UNLIMITED = Duration.ofDays(1);

    private final ParsedFlags flags;
    private final MessageSizes sizes;
    private final UnaryOperator<@Nullable String> environment;

    SidecarOptionsReader(ParsedFlags flags, MessageSizes sizes, UnaryOperator<@Nullable String> environment) {
        this.flags = flags;
        this.sizes = sizes;
        this.environment = environment;
    }

    /** @throws InvalidOptionException for the first invalid option */
    SidecarOptions read() {
        ControlPlaneOptions controlPlane = new ControlPlaneOptionsReader(flags, environment).read();
        boolean inKubernetes = controlPlane != null && controlPlane.kubernetes();
        AppIdentity app = identity();
        int httpPort = port("dapr-http-port", "error parsing dapr-http-port flag");
        int grpcPort = port("dapr-grpc-port", "error parsing dapr-grpc-port flag");
        port("profile-port", "error parsing profile-port flag");
        int internalPort = optionalPort("dapr-internal-grpc-port");
        Integer publicPort = flags.text("dapr-public-port").isEmpty() ? null : optionalPort("dapr-public-port");
        AppOptions application = application(app.appId(), httpPort, grpcPort);
        ShutdownLimits shutdown = shutdown();
        RuntimeOptions runtime = new RuntimeOptions(
                app,
                null,
                internalPort,
                flags.text("dapr-internal-grpc-listen-address"),
                inKubernetes ? List.of() : resourcesPaths(),
                inKubernetes
                        ? List.of()
                        : flags.texts("config").stream().map(Path::of).toList(),
                sizes.body(),
                shutdown.gracePeriod() == null ? UNLIMITED : shutdown.gracePeriod());
        ApiOptions api = new ApiOptions(
                listenAddresses(),
                httpPort,
                grpcPort,
                publicPort,
                flags.text("dapr-public-listen-address"),
                flags.text("unix-domain-socket").isEmpty() ? null : Path.of(flags.text("unix-domain-socket")),
                variable("DAPR_API_TOKEN"),
                flags.text("allowed-origins"),
                sizes.body(),
                sizes.readBuffer(),
                flags.isEnabled("enable-api-logging"),
                addresses(variable("INLAY_API_INGRESS_ADDRESSES")));
        return new SidecarOptions(
                runtime,
                api,
                application,
                skippedInitEndpoints(),
                flags.duration("app-binding-options-timeout"),
                metrics(),
                controlPlane,
                ServiceAddresses.parse(flags.text("placement-host-address")),
                flags.duration("actors-disseminate-timeout"),
                scheduler(),
                flags.isEnabled("workflows-dapr-reminders"),
                reloadPeriod(),
                shutdown);
    }

    /** Older injectors set a variable instead of the flag. */
    private ServiceAddresses scheduler() {
        String addresses = String.join(",", flags.texts("scheduler-host-address"));
        String variable = variable("DAPR_SCHEDULER_HOST_ADDRESS_DNS_A");
        return ServiceAddresses.parse(addresses.isEmpty() && variable != null ? variable : addresses);
    }

    private AppIdentity identity() {
        String appId = flags.text("app-id");
        if (appId.isEmpty()) {
            throw new InvalidOptionException("parameter app-id cannot be empty");
        }
        if (appId.contains(".")) {
            throw new InvalidOptionException("parameter app-id cannot contain dots");
        }
        String namespace = variable("NAMESPACE");
        return new AppIdentity(appId, namespace == null ? "" : namespace);
    }

    private AppOptions application(String appId, int httpPort, int grpcPort) {
        int port = flags.text("app-port").isEmpty() ? 0 : Math.max(0, number("app-port", "error parsing app-port"));
        checkRange("app-port", "error parsing app-port", port);
        if (port > 0 && port == httpPort) {
            throw conflict("dapr-http-port", httpPort);
        }
        if (port > 0 && port == grpcPort) {
            throw conflict("dapr-grpc-port", grpcPort);
        }
        return new AppOptions(
                appId,
                flags.text("app-channel-address"),
                port,
                protocol(),
                flags.number("app-max-concurrency"),
                variable("APP_API_TOKEN"),
                flags.isEnabled("enable-app-health-check") ? healthCheck() : null);
    }

    private static InvalidOptionException conflict(String flag, int port) {
        return new InvalidOptionException("the '" + flag + "' argument value " + port + " conflicts with 'app-port'");
    }

    private Protocol protocol() {
        String name = flags.text("app-protocol").toUpperCase(Locale.ROOT);
        Protocol protocol = Arrays.stream(Protocol.values())
                .filter(known -> known.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new InvalidOptionException("invalid value for 'app-protocol': "
                        + flags.text("app-protocol") + " (expected: http, https, h2c, grpc or grpcs)"));
        if (!flags.isEnabled("app-ssl")) {
            return protocol;
        }
        return switch (protocol) {
            case HTTP -> Protocol.HTTPS;
            case GRPC -> Protocol.GRPCS;
            default -> protocol;
        };
    }

    private HealthCheck healthCheck() {
        Duration interval = Duration.ofSeconds(flags.number("app-health-probe-interval"));
        Duration timeout = Duration.ofMillis(flags.number("app-health-probe-timeout"));
        int threshold = flags.number("app-health-threshold");
        interval = isPositive(interval) ? interval : DEFAULT_PROBE_INTERVAL;
        timeout = isPositive(timeout) ? timeout : DEFAULT_PROBE_TIMEOUT;
        if (timeout.compareTo(interval) > 0) {
            throw new InvalidOptionException("value for 'health-probe-timeout' must be smaller than"
                    + " 'health-probe-interval' (it is " + timeout.toMillis() + " ms, the interval "
                    + interval.toSeconds() + " s)");
        }
        return new HealthCheck(
                flags.text("app-health-check-path"), interval, timeout, threshold > 0 ? threshold : DEFAULT_THRESHOLD);
    }

    private Set<InitEndpoint> skippedInitEndpoints() {
        try {
            Set<InitEndpoint> skipped = flags.texts("disable-init-endpoints").stream()
                    .map(InitEndpoint::of)
                    .collect(Collectors.toUnmodifiableSet());
            if (skipped.contains(InitEndpoint.CONFIG)) {
                LOG.warn(
                        "Skipping programmatic dapr configuration loading (see 'disable-init-endpoints' flag/annotation)");
            }
            return skipped;
        } catch (IllegalArgumentException e) {
            throw new InvalidOptionException(String.valueOf(e.getMessage()));
        }
    }

    private SidecarOptions.Metrics metrics() {
        boolean isEnabled = flags.isEnabled("enable-metrics");
        return new SidecarOptions.Metrics(
                isEnabled,
                flags.text("metrics-listen-address"),
                isEnabled ? port("metrics-port", "error parsing metrics-port flag") : 0);
    }

    private Duration reloadPeriod() {
        Duration interval = flags.duration("hot-reload-reconcile-interval");
        return isPositive(interval) ? interval : DEFAULT_RELOAD_PERIOD;
    }

    private ShutdownLimits shutdown() {
        int seconds = flags.number("dapr-graceful-shutdown-seconds");
        Duration grace = seconds < 0 ? DEFAULT_GRACE_PERIOD : Duration.ofSeconds(seconds);
        Duration block = flags.duration("dapr-block-shutdown-duration");
        return new ShutdownLimits(grace.isZero() ? null : grace, isPositive(block) ? block : null);
    }

    private List<Path> resourcesPaths() {
        List<String> paths = flags.texts("resources-path");
        String alias = flags.text("components-path");
        return (paths.isEmpty() && !alias.isEmpty() ? List.of(alias) : paths)
                .stream().map(Path::of).toList();
    }

    private List<String> listenAddresses() {
        List<String> addresses = addresses(flags.text("dapr-listen-addresses"));
        return addresses.isEmpty() ? loopback() : addresses;
    }

    /** Also that of IPv6 where it exists, because some SDKs resolve {@code localhost} to it. */
    private static List<String> loopback() {
        try {
            return NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) == null
                    ? List.of("127.0.0.1")
                    : List.of("127.0.0.1", "[::1]");
        } catch (SocketException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> addresses(@Nullable String text) {
        return text == null
                ? List.of()
                : Arrays.stream(text.split(","))
                        .map(String::strip)
                        .filter(address -> !address.isEmpty())
                        .toList();
    }

    private int optionalPort(String flag) {
        return flags.text(flag).isEmpty() ? 0 : port(flag, "error parsing " + flag);
    }

    private int port(String flag, String fault) {
        return checkRange(flag, fault, number(flag, fault));
    }

    private int number(String flag, String fault) {
        try {
            return Integer.parseInt(flags.text(flag));
        } catch (NumberFormatException e) {
            throw invalidPort(flag, fault);
        }
    }

    private int checkRange(String flag, String fault, int port) {
        if (port < 0 || port > 65535) {
            throw invalidPort(flag, fault);
        }
        return port;
    }

    private InvalidOptionException invalidPort(String flag, String fault) {
        return new InvalidOptionException(
                fault + ": '" + flags.text(flag) + "' is not a port (expected: a whole number up to 65535)");
    }

    private @Nullable String variable(String name) {
        String value = environment.apply(name);
        return value == null || value.isEmpty() ? null : value;
    }

    private static boolean isPositive(Duration duration) {
        return !duration.isNegative() && !duration.isZero();
    }
}
