/**
 * The messages of OAuth 2.0 and OpenID Connect, without their HTTP exchange.
 *
 * <p>A module that uses this package declares Nimbus's oauth2-oidc-sdk. The package uses only what version 9 has, too, because that is
 * the version of an application with Spring Security 6.
 */
@NullMarked
package dev.inlay.internal.network.oauth;

import org.jspecify.annotations.NullMarked;
