package dev.pileus.api;

import java.util.List;
import java.util.Map;

/// A named set of config and devices that instances share (contract 18).
///
/// @param devices each device's keys, including `type`, by device name
/// @param usedBy URLs of instances
public record Profile(
        String name,
        String description,
        Map<String, String> config,
        Map<String, Map<String, String>> devices,
        List<String> usedBy,
        String project) {
    public Profile {
        name = Absent.text(name);
        description = Absent.text(description);
        config = Absent.map(config);
        devices = Absent.maps(devices);
        usedBy = Absent.list(usedBy);
        project = Absent.text(project);
    }

    /// Returns a copy with the given `used_by` URLs.
    public Profile usedBy(List<String> urls) {
        return new Profile(name, description, config, devices, urls, project);
    }

    /// Returns a copy with the given project, for servers that omit it: LXD 5.0 lists the profiles
    /// of one project only.
    public Profile in(String itsProject) {
        return new Profile(name, description, config, devices, usedBy, itsProject);
    }

    /// Returns the writable fields of the profile, as the body of a `PUT`.
    public ProfileUpdate writable() {
        return new ProfileUpdate(description, config, devices);
    }

    /// The body of `POST /1.0/profiles`.
    public record NewProfile(
            String name,
            String description,
            Map<String, String> config,
            Map<String, Map<String, String>> devices) {
        public NewProfile {
            name = Absent.text(name);
            description = Absent.text(description);
            config = Absent.map(config);
            devices = Absent.maps(devices);
        }
    }

    /// The writable part of a profile.
    public record ProfileUpdate(
            String description,
            Map<String, String> config,
            Map<String, Map<String, String>> devices) {
        public ProfileUpdate {
            description = Absent.text(description);
            config = Absent.map(config);
            devices = Absent.maps(devices);
        }
    }
}
