/** Publish/subscribe in the tables of a database server. Not API. */
@NullMarked
package dev.inlay.pubsub.internal.sql;

import org.jspecify.annotations.NullMarked;
