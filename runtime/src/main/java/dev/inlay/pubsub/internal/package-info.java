/** What the starter needs of publish/subscribe. Not API. */
@NullMarked
package dev.inlay.pubsub.internal;

import org.jspecify.annotations.NullMarked;
