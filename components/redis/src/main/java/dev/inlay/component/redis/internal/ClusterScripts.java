package dev.inlay.component.redis.internal;

/** The scripts of {@code cluster.redis}. They are apart from the others, so that only its users read them. */
final class ClusterScripts {

    static final LuaScript MEMBERS = new LuaScript(LuaScript.read("members.lua"));
    static final LuaScript JOBS = new LuaScript(LuaScript.read("jobs.lua"));

    private ClusterScripts() {}
}
