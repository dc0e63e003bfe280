package dev.inlay.controlplane.injector;

import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.process.ProcessPhases;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.controlplane.process.ServerStart;
import dev.inlay.controlplane.webhook.CaBundleUpdater;
import dev.inlay.controlplane.webhook.ObjectPatch;
import dev.inlay.controlplane.webhook.WebhookServer;
import dev.inlay.error.AddressUnavailableException;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.WorkloadIdentity;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.InetSocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.netty.resources.LoopResources;

/**
 * The injector role: serves the webhook and keeps the CA bundle in the webhook configuration up to date. Thread-safe.
 */
final class InjectorServer implements SmartLifecycle {

    private static final String SCOPE = "dapr.injector.service";
    private static final Logger LOG = LoggerFactory.getLogger(SCOPE);
    private static final String WEBHOOK = "dapr-sidecar-injector";

    /** The API server accepts pods of up to 3 MiB. The rest is for the other fields of the review. */
    private static final int MAX_REVIEW = 4 * 1024 * 1024;

    private final WorkloadIdentity identity;
    private final KubernetesClient client;
    private final ProcessReadiness.Condition condition;
    private final CaBundleUpdater bundleUpdater;
    private final WebhookServer server;
    private final Disposable.Swap bundleUpdates = Disposables.swap();
    private volatile boolean running;

    /**
     * Creates a server that does not listen yet.
     *
     * @param listen the address of the webhook
     * @param identity the server certificate; must be available when this starts
     * @throws IllegalArgumentException if an allowed service account is malformed
     */
    InjectorServer(
            InjectorSettings settings,
            InetSocketAddress listen,
            WorkloadIdentity identity,
            KubernetesClient client,
            ProgramMetrics metrics,
            ProcessReadiness readiness,
            LoopResources loops,
            TimeSource time) {
        this.identity = identity;
        this.client = client;
        this.condition = readiness.condition("the injector's webhook");
        this.bundleUpdater = new CaBundleUpdater(
                "MutatingWebhookConfiguration \"" + WEBHOOK + "\"",
                "dapr.injector",
                this::patchWebhook,
                readiness.condition("the roots in MutatingWebhookConfiguration " + WEBHOOK),
                true,
                time);
        InjectorMetrics injectorMetrics = new InjectorMetrics(metrics);
        ClusterState cluster = new ClusterState(
                client, settings.namespace(), () -> identity.anchors().pem());
        AdmissionReviewHandler reviews = new AdmissionReviewHandler(
                settings, requesters(settings, cluster), cluster::podContext, injectorMetrics);
        this.server = new WebhookServer(
                "the injector's webhook",
                listen,
                loops,
                () -> new IdentityTls(identity, time).httpsServer(),
                "mutate",
                MAX_REVIEW,
                readiness::isReady,
                review -> {
                    injectorMetrics.requestReceived();
                    return reviews.handle(review);
                },
                SCOPE);
    }

    private static AllowedRequesters requesters(InjectorSettings settings, ClusterState cluster) {
        AllowedRequesters requesters = AllowedRequesters.of(settings.allowedServiceAccounts());
        try {
            return requesters.withUids(cluster.uids(requesters));
        } catch (KubernetesClientException e) {
            LOG.warn(
                    "Cannot list the service accounts, so requesters are only matched by name: {}",
                    KubernetesClients.reason(e));
            return requesters;
        }
    }

    /** @throws AddressUnavailableException if the port is taken */
    @Override
    public void start() {
        LOG.info("Serving the sidecar injector webhook on {}", ServerStart.await(server.start()));
        running = true;
        condition.met();
        bundleUpdates.update(bundleUpdater.start(identity.anchors()));
    }

    private void patchWebhook(String caBundle) {
        new ObjectPatch()
                .replace("/webhooks/0/clientConfig/caBundle", caBundle)
                .apply(client, "apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations/" + WEBHOOK);
    }

    /** The port of the webhook; 0 while it does not listen. */
    int port() {
        return server.port();
    }

    @Override
    public void stop() {
        running = false;
        bundleUpdates.update(Disposables.disposed());
        condition.notMet("it is shutting down");
        LOG.info("Stopping the webhook");
        server.stop().toFuture().join();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return ProcessPhases.ROLES;
    }
}
