package dev.pileus.model.forecast.placement;

import dev.pileus.model.cluster.ClusterImage;

/// A placement scriptlet, and how much work a forecast may spend on it. The work is counted in
/// interpreter steps instead of time, so that equal cluster states give equal plans.
///
/// @param source empty for placement without a scriptlet
/// @param steps the budget of one forecast, for all of its runs together
/// @param keepsLog whether verdicts hold what the scriptlet has logged
public record ScriptletSetup(String source, long steps, boolean keepsLog) {
    /// The server setting that holds the scriptlet.
    public static final String KEY = "instances.placement.scriptlet";

    /// The interpreter step budget for a plan: a few tenths of a second at worst, since the user
    /// waits for it.
    private static final long PLAN_STEPS = 2_000_000;

    /// The interpreter step budget for a trial: a few seconds, which is as long as servers wait for
    /// one instance of an evacuation.
    private static final long TRIAL_STEPS = 50_000_000;

    /// Returns the setup for plans under the cluster's present scriptlet.
    public static ScriptletSetup saved(ClusterImage image) {
        return forPlan(image.server().config().getOrDefault(KEY, ""));
    }

    /// Returns a setup with the small step budget of a plan, which is quick enough for any thread.
    public static ScriptletSetup forPlan(String source) {
        return new ScriptletSetup(source, PLAN_STEPS, false);
    }

    /// Returns the setup for a test run of a scriptlet that the user starts. It keeps the log and
    /// may run for seconds, so use it on a background thread.
    public static ScriptletSetup forTrial(String source) {
        return new ScriptletSetup(source, TRIAL_STEPS, true);
    }

    public boolean isSet() {
        return !source.isEmpty();
    }

    /// Returns whether the scriptlet may ask for the state or the resources of members.
    public boolean mayAskMembers() {
        return source.contains("get_cluster_member_");
    }

    /// Returns whether the scriptlet may see more of other instances than their number.
    public boolean mayListInstances() {
        return source.replace("get_instances_count", "").contains("get_instances");
    }

    /// Returns this setup with its step budget divided equally among several forecasts.
    public ScriptletSetup sharedBy(int forecasts) {
        return new ScriptletSetup(source, steps / Math.max(1, forecasts), keepsLog);
    }
}
