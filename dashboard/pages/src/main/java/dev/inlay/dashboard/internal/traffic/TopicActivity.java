package dev.inlay.dashboard.internal.traffic;

/**
 * The events of one topic that an instance has published and received.
 *
 * @param pubsub the name of the component
 * @param isPublisher whether it has published any since its start
 * @param publishedPerSecond in the last minute; so are the following
 * @param rejected how many events its application did not accept
 */
public record TopicActivity(
        String pubsub,
        String topic,
        boolean isPublisher,
        double publishedPerSecond,
        double deliveredPerSecond,
        long rejected) {}
