package dev.inlay.controlplane.operator;

import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records Kubernetes warning events for objects, which {@code kubectl describe} shows. Repeated warnings only increase
 * the count of the event. Thread-safe.
 */
final class EventRecorder {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.operator.handlers");
    private static final String SOURCE = "dapr-operator";
    private static final int MESSAGE_LENGTH = 1024;

    private final KubernetesClient client;
    private final TimeSource time;

    EventRecorder(KubernetesClient client, TimeSource time) {
        this.client = client;
        this.time = time;
    }

    /**
     * Records an event for each message. Blocks. A failure is only logged.
     *
     * @param reason the machine-readable reason, such as {@code InvalidAnnotation}
     */
    void recordWarnings(HasMetadata object, String reason, List<String> messages) {
        for (String message : messages) {
            try {
                write(object, reason, message);
            } catch (KubernetesClientException e) {
                LOG.warn(
                        "Cannot record an event for {} '{}': {}",
                        object.getKind(),
                        object.getMetadata().getName(),
                        KubernetesClients.reason(e));
            }
        }
    }

    private void write(HasMetadata object, String reason, String message) {
        String namespace = object.getMetadata().getNamespace();
        String name =
                object.getMetadata().getName() + "." + Integer.toHexString((object.getKind() + message).hashCode());
        String now = time.now().toString();
        Event present =
                client.v1().events().inNamespace(namespace).withName(name).get();
        if (present != null) {
            client.resource(new EventBuilder(present)
                            .withCount(present.getCount() == null ? 1 : present.getCount() + 1)
                            .withLastTimestamp(now)
                            .build())
                    .update();
            return;
        }
        client.resource(new EventBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(namespace)
                        .endMetadata()
                        .withNewInvolvedObject()
                        .withApiVersion(object.getApiVersion())
                        .withKind(object.getKind())
                        .withName(object.getMetadata().getName())
                        .withNamespace(namespace)
                        .withUid(object.getMetadata().getUid())
                        .endInvolvedObject()
                        .withType("Warning")
                        .withReason(reason)
                        .withMessage(message.length() > MESSAGE_LENGTH ? message.substring(0, MESSAGE_LENGTH) : message)
                        .withNewSource(SOURCE, null)
                        .withReportingComponent(SOURCE)
                        .withFirstTimestamp(now)
                        .withLastTimestamp(now)
                        .withCount(1)
                        .build())
                .create();
    }
}
