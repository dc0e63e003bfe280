/** Finds workflows: by the index of the state store, which is kept up to date here, or by a scan of its keys. */
@NullMarked
package dev.inlay.internal.workflow.search;

import org.jspecify.annotations.NullMarked;
