/** Components that Kubernetes itself provides: its secrets as a secret store, its services as name resolution. */
@NullMarked
package dev.inlay.component.kubernetes.internal;

import org.jspecify.annotations.NullMarked;
