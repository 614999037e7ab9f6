seen:
  red: { address: own }
  green: { address: own }
  blue: { address: shared }
  white: { address: shared }
  agent: { address: own }
list: [ 203.0.113.11, 203.0.113.12, 203.0.113.100 ]
office: { red: { address: pod }, blue: { address: pod }, agent: { address: private } }
grows: { public: { changes: yes }, private: { changes: no } }
