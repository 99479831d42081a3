import { definePlugin } from "@gatewright/core";

const LABEL = "gatewright.dev/protected";

export default definePlugin({
  name: "protect-from-deletion",
  validate: {
    on: {
      // Without UPDATE, a user could remove the label and then delete the claim.
      "v1/persistentvolumeclaims": ["UPDATE", "DELETE"],
      // A status update can change labels, too.
      "v1/persistentvolumeclaims/status": ["UPDATE"],
    },
    // Selects only the claims that have or had the label.
    objectLabel: LABEL,
    handle({ operation, object, oldObject, userInfo }, { deny }) {
      // In a DELETE, `object` is null, and `oldObject` is the claim.
      if (oldObject.metadata.labels?.[LABEL] !== "true") return;
      if (operation === "DELETE") return deny("this claim is protected from deletion");

      if (object.metadata.labels?.[LABEL] === "true") return;
      if (!userInfo.groups?.includes("storage-admins")) deny(`only storage-admins can change ${LABEL}`);
    },
  },
});
