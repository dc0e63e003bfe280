/**
 * The Spring integration that subscribes {@link dev.inlay.pubsub.Topic @Topic} methods to their topics. Applications
 * use the types in {@link dev.inlay.pubsub}, which has an example.
 */
@NullMarked
package dev.inlay.spring.internal.topic;

import org.jspecify.annotations.NullMarked;
