/** Calls between the members of a cluster as rows of their database; see decision 0055. Not API. */
@NullMarked
package dev.inlay.cluster.internal.mailbox;

import org.jspecify.annotations.NullMarked;
