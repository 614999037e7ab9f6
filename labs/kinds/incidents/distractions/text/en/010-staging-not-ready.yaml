change: A copy of the front end in the namespace `<<staging>>` probes the wrong port and never becomes ready. No Service sends customers to it.
