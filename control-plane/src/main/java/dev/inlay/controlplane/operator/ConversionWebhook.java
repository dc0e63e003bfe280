package dev.inlay.controlplane.operator;

import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.controlplane.process.ServerStart;
import dev.inlay.controlplane.webhook.CaBundleUpdater;
import dev.inlay.controlplane.webhook.ObjectPatch;
import dev.inlay.controlplane.webhook.WebhookServer;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.WorkloadIdentity;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.netty.resources.LoopResources;

/**
 * Serves the webhook that converts subscriptions between versions, and registers it in the CustomResourceDefinition.
 */
final class ConversionWebhook {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.operator");
    private static final String CRD = "subscriptions.dapr.io";

    /** The API server sends all objects of a list in one request. */
    private static final int MAX_REVIEW = 8 * 1024 * 1024;

    private final KubernetesClient client;
    private final String namespace;
    private final InetSocketAddress listen;
    private final ProcessReadiness readiness;
    private final LoopResources loops;
    private final TimeSource time;
    private final @Nullable CaBundleUpdater bundleUpdater;
    private final Disposable.Swap bundleUpdates = Disposables.swap();
    private final AtomicReference<@Nullable WebhookServer> server = new AtomicReference<>();

    /**
     * Creates a webhook that is not served yet.
     *
     * @param namespace the namespace of the control plane
     * @param listen the address of the webhook
     * @param enabled whether it is served at all
     */
    ConversionWebhook(
            KubernetesClient client,
            String namespace,
            InetSocketAddress listen,
            boolean enabled,
            ProcessReadiness readiness,
            LoopResources loops,
            TimeSource time) {
        this.client = client;
        this.namespace = namespace;
        this.listen = listen;
        this.readiness = readiness;
        this.loops = loops;
        this.time = time;
        this.bundleUpdater = enabled
                ? new CaBundleUpdater(
                        "CRD \"" + CRD + "\"",
                        "dapr.operator",
                        this::patch,
                        readiness.condition("the roots in CRD " + CRD),
                        false,
                        time)
                : null;
    }

    /** Starts the server if the webhook is enabled. Fails if the port is in use. */
    void start(WorkloadIdentity identity) {
        if (bundleUpdater == null) {
            LOG.info("Webhooks are disabled, skipping");
            return;
        }
        WebhookServer next = new WebhookServer(
                "the operator's webhook",
                listen,
                loops,
                () -> new IdentityTls(identity, time).httpsServer(),
                "convert",
                MAX_REVIEW,
                readiness::isReady,
                SubscriptionConversion::handle,
                "dapr.operator");
        LOG.info("Serving the conversion webhook for subscriptions on {}", ServerStart.await(next.start()));
        server.set(next);
        bundleUpdates.update(bundleUpdater.start(identity.anchors()));
    }

    private void patch(String caBundle) {
        String path = "/spec/conversion/webhook/clientConfig/";
        new ObjectPatch()
                .replace(path + "service/namespace", namespace)
                .replace(path + "caBundle", caBundle)
                .apply(client, "apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + CRD);
    }

    void stop() {
        bundleUpdates.update(Disposables.disposed());
        WebhookServer now = server.getAndSet(null);
        if (now != null) {
            now.stop().toFuture().join();
        }
    }
}
