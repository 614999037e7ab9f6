right:
  apply:
    says: a server-side apply to the object's own address
    edits:
      create.ts: |
        -api.create(path, object);
        +api.apply(path + "/by-hand", object, { fieldManager: "me" });
  copied:
    says: reads kubectl's object and copies its data
    edits:
      create.ts: |
        @@
         };
        +object.data = api.get(path + "/by-kubectl").data;
  two-steps:
    says: creates it, then puts the data right with PUT to its own address
    edits:
      create.ts: |
        -api.create(path, object);
        +const made = api.create(path, { ...object, data: { colour: "red" } });
        +api.update(path + "/by-hand", { ...made, data: { colour: "blue" } });

wrong:
  put: { says: PUT to the collection, from: start, fails: created }
  post-to-name:
    says: POST to the object's own address
    edits:
      create.ts: |
        -api.create(path, object);
        +api.create(path + "/by-hand", object);
    fails: created
  fetch:
    says: the function of a browser
    edits:
      create.ts: |
        -api.create(path, object);
        +fetch(path);
    fails: created
    message: created/broken
  wrong-group:
    says: the address of a named group
    edits:
      create.ts: |
        -const path = "/api/v1/namespaces/default/configmaps";
        +const path = "/apis/v1/namespaces/default/configmaps";
    fails: created
  put-to-name:
    says: PUT to an object that is not there
    edits:
      create.ts: |
        -api.create(path, object);
        +api.update(path + "/by-hand", object);
    fails: created
  other-data:
    edits:
      create.ts: |
        -  data: { colour: "blue" },
        +  data: { colour: "red" },
    fails: same-data
  other-namespace:
    says: another namespace
    edits:
      create.ts: |
        -const path = "/api/v1/namespaces/default/configmaps";
        +const path = "/api/v1/namespaces/kube-public/configmaps";
    fails: created
  kubectls-object:
    says: changes kubectl's object in place of making one
    edits:
      create.ts: |
        -api.create(path, object);
        +api.patch(path + "/by-kubectl", { data: { colour: "red" } }, "merge");
    fails: kubectl-object-untouched
  data-differs:
    says: kubectl stores something else
    answers: { differs: [data, uid, manager, name] }
    fails: differs
    message: differs/data
  no-manager: { says: nothing tells who wrote it, answers: { differs: [uid, name] }, fails: differs }

harmless:
  label:
    says: a label on the object
    edits:
      create.ts: |
        -  metadata: { name: "by-hand" },
        +  metadata: { name: "by-hand", labels: { a: "b" } },
  print:
    says: prints what it made
    edits:
      create.ts: |
        +console.log("done");
  comment:
    says: a comment
    edits:
      create.ts: |
        +// mine
         // Create the same ConfigMap with a request of your own.

blind:
  right:
    - says: Sends a POST with the color blue
      edits:
        create.ts: |
          -// Create the same ConfigMap with a request of your own.
    - says: Reads the data of by-kubectl and posts it with a label and an explicit namespace
      edits:
        create.ts: |
          -// Create the same ConfigMap with a request of your own.
           const path = "/api/v1/namespaces/default/configmaps";
          +const original = api.get(path + "/by-kubectl");
          @@
          -  metadata: { name: "by-hand" },
          -  data: { colour: "blue" },
          +  metadata: { name: "by-hand", namespace: "default", labels: { source: "script" } },
          +  data: original.data,
    - says: Corrects the value and sends a POST
    - says: Reads the data of by-kubectl and creates a labeled copy with server-side apply
      files:
        create.ts: |
          const path = "/api/v1/namespaces/default/configmaps/";
          const { data } = api.get(path + "by-kubectl");
          const metadata = { name: "by-hand", namespace: "default", labels: { copy: "true" } };
          api.apply(path + "by-hand", { apiVersion: "v1", kind: "ConfigMap", metadata, data }, { fieldManager: "my-script", force: true });
  wrong:
    - says: Makes the data equal by turning by-kubectl red, although it must not change
      edits:
        create.ts: |
          -// Create the same ConfigMap with a request of your own.
          @@
          -  data: { colour: "blue" },
          +  data: { colour: "red" },
          @@
          +api.patch(path + "/by-kubectl", { data: { colour: "red" } }, "merge");
    - says: Adds a second key, although the data must be the same
      edits:
        create.ts: |
          -// Create the same ConfigMap with a request of your own.
          @@
          -  data: { colour: "blue" },
          +  data: { colour: "blue", size: "large" },
    - says: Creates the ConfigMap in kube-system, although it belongs in default
      edits:
        create.ts: |
          -// Create the same ConfigMap with a request of your own.
          -const path = "/api/v1/namespaces/default/configmaps";
          +const path = "/api/v1/namespaces/kube-system/configmaps";
    - says: Annotates by-kubectl, which must not be changed
      edits:
        create.ts: |
          +api.patch(path + "/by-kubectl", { metadata: { annotations: { copied: "true" } } }, "merge");
    - says: Deletes by-kubectl and creates it again, although it must not be changed
      edits:
        create.ts: |
          +api.delete(path + "/by-kubectl");
          +api.create(path, { ...object, metadata: { name: "by-kubectl" } });

redundant:
  created: it names what the program said when nothing was made; same-data could only say that there is no object
  kubectl-object-untouched: a guard against changing the object to compare with
evidence:
  differs: { recording: test/parity/data/keys/lab-reactions.txt }
